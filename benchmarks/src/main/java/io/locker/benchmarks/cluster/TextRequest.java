package io.locker.benchmarks.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.testsupport.server.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** Sends a request in plain text on a connection of its own. */
final class TextRequest {
    private static final int TIMEOUT_MILLIS = 5_000;

    private TextRequest() {}

    /** Returns all that the server sends until it closes the connection; empty if it is down or too slow. */
    static String send(TestServer server, String request) {
        return exchange(server, request, false);
    }

    /** Sends an inline command to a Redis server or a Sentinel, and returns the reply as it is encoded. */
    static String redis(TestServer server, String command) {
        return exchange(server, command + "\r\n", true);
    }

    /** Redis closes a connection only at the end of its input, whereas an HTTP server would cancel the request. */
    private static String exchange(TestServer server, String request, boolean endsInput) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            if (endsInput) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException unavailable) {
            return "";
        }
    }
}
