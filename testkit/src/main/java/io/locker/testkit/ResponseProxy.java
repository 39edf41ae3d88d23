package io.locker.testkit;

import io.locker.internal.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** A TCP proxy on the loopback address that delivers all requests, and lets a test delay or lose responses. */
final class ResponseProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private volatile BooleanSupplier gate = () -> true;

    ResponseProxy(InetSocketAddress server) throws IOException {
        DaemonThreads.start("proxy", () -> accept(server));
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Sets the test for each piece of a response. It may block, and returns false to close the connection. */
    void deliverIf(BooleanSupplier gate) {
        this.gate = gate;
    }

    private void accept(InetSocketAddress server) {
        try {
            while (true) {
                Socket client = listener.accept();
                clients.add(client);
                DaemonThreads.start("proxy", () -> serve(client, server));
            }
        } catch (IOException e) {
            // The proxy is closed.
        }
    }

    private void serve(Socket client, InetSocketAddress address) {
        try (client;
                Socket server = new Socket(address.getHostString(), address.getPort())) {
            DaemonThreads.start("proxy", () -> copy(client, server, () -> true));
            copy(server, client, () -> gate.getAsBoolean());
        } catch (IOException e) {
            // The client sees its connection close.
        } finally {
            clients.remove(client);
        }
    }

    private static void copy(Socket from, Socket to, BooleanSupplier gate) {
        byte[] buffer = new byte[16_384];
        try (to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            for (int n = in.read(buffer); n >= 0 && gate.getAsBoolean(); n = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, n);
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket client : clients) {
            client.close();
        }
    }
}
