package io.locker.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

/** A reverse proxy that counts requests and connections, and can falsify tokens and paths. It answers in chunks. */
final class RecordingProxy implements AutoCloseable {
    private final String target;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final BlockingQueue<String> methods = new LinkedBlockingQueue<>();
    private final Set<InetSocketAddress> peers = ConcurrentHashMap.newKeySet();
    private volatile String tokenField = "$0";
    private volatile boolean down;
    private volatile boolean mergesSlashes;

    RecordingProxy(String targetUrl) throws IOException {
        target = targetUrl;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the methods of the requests since the last call. */
    List<String> takeRequests() {
        List<String> taken = new ArrayList<>();
        methods.drainTo(taken);
        return taken;
    }

    int connections() {
        return peers.size();
    }

    /** Makes all later responses carry this token, as if the server had lost data. */
    void replaceTokens(long token) {
        tokenField = "\"token\":\"" + token + "\"";
    }

    /** While the proxy is down, it answers 502 and forwards nothing. */
    void setDown(boolean isDown) {
        down = isDown;
    }

    /** Makes the proxy decode and merge the slashes of a path, as nginx does if its target has a path. */
    void mergeSlashes() {
        mergesSlashes = true;
    }

    private void handle(HttpExchange exchange) throws IOException {
        methods.add(exchange.getRequestMethod());
        peers.add(exchange.getRemoteAddress());
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (down) {
                exchange.sendResponseHeaders(502, -1);
                return;
            }
            String asked = exchange.getRequestURI().toString();
            String path = mergesSlashes ? asked.replaceAll("(/|%2F)+", "/") : asked;
            HttpRequest request = HttpRequest.newBuilder(URI.create(target + path))
                    .header("Content-Type", "application/json")
                    .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body))
                    .build();
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            String content = response.body().replaceAll("\"token\":\"[0-9]+\"", tokenField);
            exchange.sendResponseHeaders(response.statusCode(), 0);
            exchange.getResponseBody().write(content.getBytes(UTF_8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
