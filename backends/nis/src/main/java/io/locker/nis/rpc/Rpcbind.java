package io.locker.nis.rpc;

import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A client of rpcbind (RFC 1833), which maps a machine's RPC programs to their ports. */
public final class Rpcbind {
    private static final RpcProgram PORTMAP = new RpcProgram("rpcbind", 100_000, 2);
    private static final RpcProgram RPCBIND = new RpcProgram("rpcbind", 100_000, 3);
    private static final int SET = 1;
    private static final int UNSET = 2;
    private static final int GETPORT = 3;
    private static final int IPPROTO_TCP = 6;
    private static final int LONGEST_REPLY = 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private Rpcbind() {}

    /** Asks where a program listens for TCP. */
    static HostPort locate(RpcProgram program, HostPort rpcbind, Deadline deadline) throws IOException {
        try (RpcConnection connection = RpcConnection.open(PORTMAP, rpcbind, deadline)) {
            XdrWriter mapping = new XdrWriter().ints(program.number(), program.version(), IPPROTO_TCP, 0);
            int port = connection.call(GETPORT, mapping, deadline).readInt();
            return rpcbind.at(Integer.toString(port))
                    .orElseThrow(() -> new IOException(
                            "The RPC program is not registered with rpcbind; start the program. program="
                                    + program.name()));
        }
    }

    /**
     * Registers a program for TCP and UDP over IPv4, through the Unix socket of this machine's rpcbind. It never
     * replaces the registration of another server.
     *
     * @return a handle that removes the registration
     */
    public static Closeable register(RpcProgram program, InetSocketAddress address, Path socket) throws IOException {
        String universal = address.getAddress().getHostAddress() + "." + (address.getPort() >> 8) + "."
                + (address.getPort() & 0xff);
        List<XdrWriter> registered = new ArrayList<>();
        Closeable registration = () -> {
            while (!registered.isEmpty()) {
                call(socket, UNSET, registered.remove(0));
            }
        };
        for (String transport : List.of("tcp", "udp")) {
            XdrWriter mapping =
                    new XdrWriter().ints(program.number(), program.version()).strings(transport, universal, "locker");
            if (!call(socket, SET, mapping)) {
                registration.close();
                throw new IOException(
                        "Another server is registered for this program; if it is no longer running, remove it with"
                                + " rpcinfo -d. program=" + program.number() + " version=" + program.version());
            }
            registered.add(mapping);
        }
        return registration;
    }

    private static boolean call(Path socket, int procedure, XdrWriter mapping) throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return Deadline.after(TIMEOUT, TimeSource.system()).enforce(channel, () -> {
                channel.connect(UnixDomainSocketAddress.of(socket));
                RecordMarking.write(Channels.newOutputStream(channel), RPCBIND.call(1, procedure, mapping));
                byte[] reply = RecordMarking.read(Channels.newInputStream(channel), LONGEST_REPLY);
                return RPCBIND.results(1, reply).readInt() != 0;
            });
        } catch (IOException e) {
            throw new IOException(
                    "This machine's rpcbind is not responding; start it. socket=" + socket + " why=" + e.getMessage(),
                    e);
        }
    }
}
