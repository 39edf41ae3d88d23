package io.locker.testsupport.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.locker.internal.concurrent.DaemonThreads;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP and SOCKS 5 proxy that leads every tunnel to one port on the loopback address, whatever it is asked for. */
public final class TunnelProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<String> tunnels = new CopyOnWriteArrayList<>();
    private final int target;
    private final String required;

    /** Starts a proxy that asks for a login unless an HTTP request contains the required text. */
    public TunnelProxy(int target, String required) throws IOException {
        this.target = target;
        this.required = required;
        DaemonThreads.start("test-proxy", this::serveOne);
    }

    /** Returns the port on which the proxy listens. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the host and port that each tunnel was asked for. */
    public List<String> tunnels() {
        return List.copyOf(tunnels);
    }

    private void serveOne() {
        try (Socket client = listener.accept()) {
            DaemonThreads.start("test-proxy", this::serveOne);
            DataInputStream in = new DataInputStream(client.getInputStream());
            tunnels.add(in.readByte() == 5 ? socks(in, client.getOutputStream()) : http(in, client.getOutputStream()));
            Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
            DaemonThreads.start("test-proxy", () -> copy(server, client));
            copy(client, server);
        } catch (IOException closed) {
            // The client or the test has ended.
        }
    }

    private static String socks(DataInputStream in, OutputStream out) throws IOException {
        in.skipNBytes(in.readByte());
        out.write(new byte[] {5, 0});
        in.skipNBytes(4);
        String wanted = new String(in.readNBytes(in.readByte()), US_ASCII) + ":" + in.readUnsignedShort();
        out.write(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0});
        return wanted;
    }

    private String http(DataInputStream in, OutputStream out) throws IOException {
        while (true) {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readByte());
            }
            if (head.indexOf(required) >= 0 && head.indexOf("Bearer") < 0) {
                out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(US_ASCII));
                return head.toString().split(" ", -1)[1];
            }
            out.write("HTTP/1.1 407 Login\r\nProxy-Authenticate: Basic realm=test\r\nContent-Length: 0\r\n\r\n"
                    .getBytes(US_ASCII));
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has ended.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
