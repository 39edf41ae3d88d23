package io.locker.mongodb;

import com.mongodb.spi.dns.DnsClient;
import com.mongodb.spi.dns.DnsClientProvider;
import com.mongodb.spi.dns.DnsException;
import com.mongodb.spi.dns.InetAddressResolver;
import com.mongodb.spi.dns.InetAddressResolverProvider;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Answers the driver's DNS queries in these tests, so that none leaves the process. The name {@code pPORT.locks.test}
 * stands for a replica set with one member, on that port of the loopback address.
 */
public final class LoopbackDns implements DnsClientProvider {
    /** The queries so far, each as its type and its name. */
    static final Queue<String> QUERIES = new ConcurrentLinkedQueue<>();

    /** Creates the provider; called by the service loader. */
    public LoopbackDns() {}

    @Override
    public DnsClient create() {
        return (name, type) -> {
            QUERIES.add(type + " " + name);
            String port = name.replaceFirst("(_mongodb\\._tcp\\.)?p([0-9]+)\\.locks\\.test", "$2");
            if (port.equals(name)) {
                throw new DnsException("The name does not exist. name=" + name, new UnknownHostException(name));
            }
            return List.of(type.equals("SRV") ? "0 0 " + port + " member.locks.test." : "replicaSet=locks");
        };
    }

    /** Resolves the hosts in {@code .locks.test} to the loopback address. */
    public static final class Addresses implements InetAddressResolverProvider {

        /** Creates the provider; called by the service loader. */
        public Addresses() {}

        @Override
        public InetAddressResolver create() {
            return host -> host.endsWith(".locks.test")
                    ? List.of(InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1}))
                    : List.of(InetAddress.getAllByName(host));
        }
    }
}
