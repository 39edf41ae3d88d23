package io.locker.dynamodb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.ZoneOffset.UTC;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A server on the loopback address that checks the time of a signature as DynamoDB does, by a clock of its own. The
 * JDK's HTTP server always sends the real time as its {@code Date}.
 */
final class SkewedServer implements AutoCloseable {
    private static final Duration TOLERANCE = Duration.ofMinutes(15);
    private static final DateTimeFormatter SIGNED_AT = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX", Locale.ROOT);

    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final String code;
    private final Supplier<Duration> ahead;

    /** Starts a server that refuses with the given code, and asks at each request how far its clock is ahead. */
    SkewedServer(String code, Supplier<Duration> ahead) throws IOException {
        this.code = code;
        this.ahead = ahead;
        Thread thread = new Thread(this::serve, "skewed-server");
        thread.setDaemon(true);
        thread.start();
    }

    private void serve() {
        while (!listening.isClosed()) {
            try (Socket client = listening.accept()) {
                client.getOutputStream().write(respond(readRequest(client)).getBytes(ISO_8859_1));
            } catch (IOException e) {
                // The client or the test has closed its socket.
            }
        }
    }

    private static Map<String, String> readRequest(Socket client) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
        Map<String, String> headers = new HashMap<>();
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            String[] parts = line.split(": ", 2);
            headers.put(parts[0].toLowerCase(Locale.ROOT), parts[parts.length - 1]);
        }
        if (!headers.containsKey("x-amz-date")) {
            throw new IOException("The request is not signed.");
        }
        long _ = in.skip(Long.parseLong(headers.getOrDefault("content-length", "0")));
        return headers;
    }

    private String respond(Map<String, String> headers) {
        Instant now = Instant.now().plus(ahead.get());
        Instant signedAt = SIGNED_AT.parse(headers.getOrDefault("x-amz-date", ""), Instant::from);
        boolean inTime = Duration.between(signedAt, now).abs().compareTo(TOLERANCE) <= 0;
        (inTime ? accepted : refused).incrementAndGet();
        String body = inTime
                ? ScriptedServer.description("")
                : "{\"__type\": \"com.amazon.coral.service#" + code + "\", \"message\": \"Out of time.\"}";
        return "HTTP/1.1 " + (inTime ? "200 OK" : "400 Bad Request")
                + "\r\nDate: " + RFC_1123_DATE_TIME.format(now.atOffset(UTC))
                + "\r\nConnection: close\r\nContent-Length: " + body.length()
                + "\r\n\r\n" + body;
    }

    int port() {
        return listening.getLocalPort();
    }

    int accepted() {
        return accepted.get();
    }

    int refused() {
        return refused.get();
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
