package io.locker.zookeeper;

import io.locker.api.LockException;
import io.locker.internal.hosts.HostAddress;
import io.locker.internal.hosts.SilentHosts;
import io.locker.internal.hosts.Voters;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.HostPort;
import io.locker.spi.Question;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooDefs;

/**
 * Finds out which voters serve the clients of an address, by opening a session at each server. A session is a write,
 * which the server must have applied before it responds, and its id begins with the server's own.
 */
final class ZooKeeperVoters {
    private static final Pattern VOTER = Pattern.compile("(?m)^server\\.([0-9]{1,18})=.*:participant");
    private static final Pattern GROUP = Pattern.compile("(?m)^group\\.");
    private static final int SERVER_ID_SHIFT = 56;

    private final ZooKeeperAddress address;
    private final OpenRequest request;
    private final Checkup checkup;

    ZooKeeperVoters(ZooKeeperAddress address, OpenRequest request, Checkup checkup) {
        this.address = address;
        this.request = request;
        this.checkup = checkup;
    }

    void examine(ZooKeeperConnection connection) {
        String configuration;
        try {
            configuration = ZooKeeperQuotas.read(connection, ZooDefs.CONFIG_NODE);
        } catch (LockException e) {
            checkup.leaveOpen(Question.MEMBER_LOSS, "The ensemble did not list its members. detail=" + e.getMessage());
            return;
        }
        List<Byte> voters = VOTER.matcher(configuration)
                .results()
                .map(voter -> (byte) Long.parseLong(voter.group(1)))
                .toList();
        if (voters.isEmpty()) {
            checkup.leaveOpen(Question.MEMBER_LOSS, "The server lists no ensemble, so there is no failover to check.");
        } else if (GROUP.matcher(configuration).find()) {
            checkup.notChecked(Check.REPLICATION, "The ensemble votes by groups and weights, which are not examined.");
        } else {
            examineSessions(voters);
        }
    }

    /** A voter that was not seen is no finding, because the configuration's znode can be older than the files. */
    private void examineSessions(List<Byte> voters) {
        Set<Byte> serving = new HashSet<>();
        List<String> down = new ArrayList<>();
        for (HostPort host : address.servers()) {
            List<Byte> ids = serversAt(host).stream()
                    .flatMap(server -> serverId(server).stream())
                    .toList();
            serving.addAll(ids);
            if (ids.isEmpty()) {
                down.add(host.toString());
            }
        }
        serving.retainAll(voters);
        if (!down.isEmpty() || serving.size() == voters.size()) {
            new Voters(voters.size(), down, List.of(), serving.size()).examine(checkup);
        } else {
            checkup.notChecked(
                    Check.REPLICATION,
                    "Not every voter was seen running; name each in the address. members=" + voters.size() + " running="
                            + serving.size());
        }
    }

    /** Returns the IP addresses of a host at which a server listens. TLS and Kerberos need the name instead. */
    private List<HostPort> serversAt(HostPort host) {
        if (address.tls() != null || address.login().saslSection() != null) {
            return List.of(host);
        }
        List<HostPort> all = HostAddress.lookUp(host).stream()
                .map(HostAddress::ip)
                .map(ip -> ip == null ? host : new HostPort(ip.getHostAddress(), host.port()))
                .toList();
        List<String> silent = SilentHosts.among(all, request.requestTimeout());
        return all.stream()
                .filter(server -> !silent.contains(server.toString()))
                .toList();
    }

    /** Returns the lowest byte of a server's id; empty if the server opens no session in time. */
    private Optional<Byte> serverId(HostPort server) {
        ZooKeeperAddress only = new ZooKeeperAddress(
                List.of(server), address.root(), address.login(), address.tls(), address.sessionTimeoutMillis());
        try (ZooKeeperConnection connection = new ZooKeeperConnection(only, request.requestTimeout(), request.time())) {
            connection.start();
            return Optional.of((byte) (connection.client(connection.deadline()).getSessionId() >>> SERVER_ID_SHIFT));
        } catch (LockException e) {
            return Optional.empty();
        }
    }
}
