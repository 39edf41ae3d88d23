package io.locker.zookeeper;

import io.locker.internal.concurrent.DaemonThreads;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.ZooDefs;

/** A proxy for a ZooKeeper server that can hold back all requests beyond a given number. Pings do not count. */
final class RequestLimitingProxy implements AutoCloseable {
    private static final int UNLIMITED = 1_000_000;

    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Semaphore requests = new Semaphore(UNLIMITED);

    private interface SocketTask {
        void run() throws IOException;
    }

    RequestLimitingProxy(int serverPort) throws IOException {
        start(() -> {
            while (true) {
                Socket client = listening.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                sockets.addAll(List.of(client, server));
                start(() -> forwardRequests(client, server));
                start(() -> server.getInputStream().transferTo(client.getOutputStream()));
            }
        });
    }

    int port() {
        return listening.getLocalPort();
    }

    /** Forwards only this many further requests, until {@link #allowAll} is called. */
    void allowOnly(int count) {
        requests.drainPermits();
        requests.release(count);
    }

    void allowAll() {
        requests.release(UNLIMITED);
    }

    /** A request consists of its length, its id, its type and its body. */
    private void forwardRequests(Socket client, Socket server) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        while (true) {
            int length = in.readInt();
            ByteBuffer request = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
            in.readFully(request.array(), Integer.BYTES, length);
            if (request.getInt(2 * Integer.BYTES) != ZooDefs.OpCode.ping) {
                requests.acquireUninterruptibly();
            }
            server.getOutputStream().write(request.array());
        }
    }

    private static void start(SocketTask task) {
        DaemonThreads.start("request-limiting-proxy", () -> {
            try {
                task.run();
            } catch (IOException closed) {
                // The client, the server or the proxy has closed the socket.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listening.close();
        allowAll();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
