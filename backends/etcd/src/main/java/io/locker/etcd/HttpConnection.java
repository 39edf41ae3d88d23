package io.locker.etcd;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** A blocking HTTP/1.1 connection for one exchange at a time. An interrupt of the thread that uses it closes it. */
final class HttpConnection implements AutoCloseable {
    private final SocketChannel channel;
    private final InputStream in;
    private final OutputStream out;

    private HttpConnection(SocketChannel channel, Socket socket) throws IOException {
        this.channel = channel;
        in = new BufferedInputStream(socket.getInputStream());
        out = socket.getOutputStream();
    }

    /** Connects; throws SSLException if the handshake is refused, and ConnectException if nobody answers. */
    static HttpConnection open(URI endpoint, @Nullable SSLContext tls, Duration timeout) throws IOException {
        int millis = (int) Math.max(1, Math.min(Integer.MAX_VALUE, timeout.toMillis()));
        String host = endpoint.getHost().replace("[", "").replace("]", "");
        SocketChannel channel = SocketChannel.open();
        try {
            Socket socket = channel.socket();
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress(host, endpoint.getPort()), millis);
            return new HttpConnection(channel, tls == null ? socket : handshake(socket, host, tls, millis));
        } catch (SSLException | RuntimeException e) {
            channel.close();
            throw e;
        } catch (IOException e) {
            channel.close();
            throw e instanceof ConnectException ? e : (IOException) new ConnectException(e.toString()).initCause(e);
        }
    }

    private static Socket handshake(Socket plain, String host, SSLContext tls, int millis) throws IOException {
        SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(millis);
        socket.startHandshake();
        socket.setSoTimeout(0);
        return socket;
    }

    /**
     * Sends a request once, copies the body of the response, and returns its status. A failure closes the connection.
     */
    int exchange(byte[] request, OutputStream body) throws IOException {
        boolean keepAlive = false;
        try {
            out.write(request);
            HttpResponseReader response = new HttpResponseReader(in);
            int status = response.read(body);
            keepAlive = response.keepAlive();
            return status;
        } finally {
            if (!keepAlive) {
                close();
            }
        }
    }

    /**
     * Checks without waiting that the server has neither closed the connection nor sent anything unasked. A write on
     * such a connection would have an unknown outcome.
     */
    boolean isReusable() {
        try {
            channel.configureBlocking(false);
            int read = channel.read(ByteBuffer.allocate(1));
            channel.configureBlocking(true);
            return read == 0 && in.available() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // It is of no use any more.
        }
    }
}
