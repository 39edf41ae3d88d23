package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.internal.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.ServerSocketFactory;
import org.jspecify.annotations.Nullable;

/** Passes HTTP/1.1 on to a port, and refuses the preface of HTTP/2 as a web server does. */
final class Http1OnlyProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final int upstreamPort;
    private volatile @Nullable String ownResponse;

    Http1OnlyProxy(int upstreamPort) {
        this(upstreamPort, ServerSocketFactory.getDefault());
    }

    Http1OnlyProxy(int upstreamPort, ServerSocketFactory sockets) {
        this.upstreamPort = upstreamPort;
        try {
            listener = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        DaemonThreads.start("proxy", this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    String address() {
        return "etcd://127.0.0.1:" + port();
    }

    /** Makes the proxy itself respond on new connections; null makes it pass them on again. */
    void respondWith(@Nullable String response) {
        ownResponse = response;
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                DaemonThreads.start("proxy", () -> serve(client));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            InputStream requests = client.getInputStream();
            byte[] method = requests.readNBytes(4);
            String response =
                    new String(method, UTF_8).equals("POST") ? ownResponse : "HTTP/1.1 400 Bad Request\r\n\r\n";
            if (response != null) {
                client.getOutputStream().write(response.getBytes(UTF_8));
                requests.readAllBytes(); // Closing with unread input would reset the connection.
                return;
            }
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), upstreamPort)) {
                server.setTcpNoDelay(true);
                server.getOutputStream().write(method);
                DaemonThreads.start("proxy", () -> passOn(server, client));
                passOn(client, server);
            }
        } catch (IOException gone) {
            // One side has closed its socket.
        }
    }

    private static void passOn(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException gone) {
            // One side has closed its socket.
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
