package io.locker.nis.rpc;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spi.TimeSource;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A server for one RPC program on one port, over TCP and UDP. It serves {@value #WORKERS} connections and as many
 * datagrams at a time, and drops the excess; RPC clients retry.
 */
public final class RpcServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RpcServer.class.getName());
    private static final int WORKERS = 32;
    private static final int LONGEST_CALL = 4096;
    /** How long a client has to send a call, and to read a reply. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Service service;
    private final ServerSocket tcp;
    private final DatagramSocket udp;
    private final ExecutorService tcpWorkers = newWorkers();
    private final ExecutorService udpWorkers = newWorkers();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    /**
     * A program with its procedures and its permitted clients.
     *
     * @param overTcp the procedures offered over TCP, by number
     * @param overUdp the procedures whose replies fit into a datagram
     * @param clients the clients that get a reply
     */
    public record Service(
            RpcProgram program,
            Map<Integer, RpcProgram.Procedure> overTcp,
            Map<Integer, RpcProgram.Procedure> overUdp,
            Predicate<InetAddress> clients) {}

    private RpcServer(Service service, ServerSocket tcp, DatagramSocket udp) {
        this.service = service;
        this.tcp = tcp;
        this.udp = udp;
    }

    /** Starts serving at an address. Port 0 selects a free port. */
    public static RpcServer start(Service service, InetSocketAddress address) throws IOException {
        ServerSocket tcp = new ServerSocket(address.getPort(), WORKERS, address.getAddress());
        try {
            RpcServer server = new RpcServer(service, tcp, new DatagramSocket(tcp.getLocalSocketAddress()));
            daemon(server::acceptConnections).start();
            daemon(server::receiveDatagrams).start();
            return server;
        } catch (IOException e) {
            tcp.close();
            throw e;
        }
    }

    private static ExecutorService newWorkers() {
        return new ThreadPoolExecutor(0, WORKERS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), RpcServer::daemon);
    }

    private static Thread daemon(Runnable task) {
        return DaemonThreads.create("locker-rpc", task);
    }

    /** Returns the address at which the server listens. */
    public InetSocketAddress address() {
        return new InetSocketAddress(tcp.getInetAddress(), tcp.getLocalPort());
    }

    private void acceptConnections() {
        while (!tcp.isClosed()) {
            try {
                Socket socket = tcp.accept();
                if (!admit(socket.getInetAddress(), tcpWorkers, () -> serve(socket))) {
                    socket.close();
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Could not accept a connection.", e);
            }
        }
    }

    private void receiveDatagrams() {
        while (!udp.isClosed()) {
            try {
                DatagramPacket packet = new DatagramPacket(new byte[LONGEST_CALL], LONGEST_CALL);
                udp.receive(packet);
                admit(packet.getAddress(), udpWorkers, () -> serve(packet));
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Could not receive a datagram.", e);
            }
        }
    }

    private boolean admit(InetAddress client, ExecutorService workers, Runnable work) {
        if (!service.clients().test(client)) {
            return false;
        }
        try {
            workers.execute(work);
            return true;
        } catch (RejectedExecutionException busy) {
            return false;
        }
    }

    private void serve(Socket socket) {
        connections.add(socket);
        try (socket) {
            while (!tcp.isClosed()) {
                byte[] call = inTime(socket, () -> RecordMarking.read(socket.getInputStream(), LONGEST_CALL));
                Optional<XdrWriter> reply = service.program().dispatch(call, service.overTcp());
                if (reply.isPresent()) {
                    inTime(socket, () -> {
                        RecordMarking.write(socket.getOutputStream(), reply.get());
                        return true;
                    });
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A connection ended.", e);
        } finally {
            connections.remove(socket);
        }
    }

    private void serve(DatagramPacket packet) {
        try {
            byte[] call = Arrays.copyOf(packet.getData(), packet.getLength());
            Optional<XdrWriter> reply = service.program().dispatch(call, service.overUdp());
            if (reply.isPresent()) {
                packet.setData(reply.get().toBytes());
                udp.send(packet);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Could not reply to a datagram.", e);
        }
    }

    private static <T> T inTime(Socket socket, Deadline.Io<T> work) throws IOException {
        return Deadline.after(TIMEOUT, TimeSource.system()).enforce(socket, work);
    }

    @Override
    public void close() {
        Deadline.closeQuietly(tcp);
        udp.close();
        connections.forEach(Deadline::closeQuietly);
        tcpWorkers.shutdown();
        udpWorkers.shutdown();
    }
}
