package io.locker.ui.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.ui.model.ClusterMonitor;
import io.locker.ui.model.LockSource;
import io.locker.ui.model.Monitor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * A server that serves the web page over plain HTTP. A random token, made at start-up, is the only login. It is
 * required on loopback too, because other users of the machine may have no access to the backend.
 *
 * <p>The token travels in the URL's fragment, and then in a header. Browsers do not send a fragment, and without
 * cookies other sites cannot use the login.
 */
public final class UiServer implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(UiServer.class.getName());
    private static final int THREADS = 8;
    private static final int MAX_BODY = 8_192;
    private static final int TOKEN_BYTES = 24;

    private final UiApi api;
    private final LockSource source;
    private final InetSocketAddress listen;
    private final Access access;
    private final String token;
    private final HttpServer server;
    private final ExecutorService workers = Executors.newFixedThreadPool(THREADS, DaemonThreads.factory("locker-ui"));

    /** What the token is needed for. */
    private record Access(boolean allowBreak, boolean readsNeedToken) {}

    private UiServer(Monitor monitor, @Nullable ClusterMonitor cluster, InetSocketAddress listen, Access access)
            throws IOException {
        api = new UiApi(monitor, cluster);
        source = monitor.source();
        this.listen = listen;
        this.access = access;
        byte[] secret = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(secret);
        token = HexFormat.of().formatHex(secret);
        server = HttpServer.create(listen, 0);
    }

    /** Starts a server. The cluster is null unless the backend is the lock server. The caller closes the monitor. */
    public static UiServer start(
            Monitor monitor, @Nullable ClusterMonitor cluster, InetSocketAddress listen, boolean allowBreak)
            throws IOException {
        return new UiServer(monitor, cluster, listen, new Access(allowBreak, true)).serve();
    }

    /** Starts a server for invented locks, which allows breaking. On loopback, reading needs no token. */
    public static UiServer startDemo(Monitor monitor, InetSocketAddress listen) throws IOException {
        return new UiServer(
                        monitor,
                        null,
                        listen,
                        new Access(true, !listen.getAddress().isLoopbackAddress()))
                .serve();
    }

    private UiServer serve() {
        server.setExecutor(workers);
        server.createContext("/", this::handle);
        server.start();
        return this;
    }

    /** Returns the address of the page. */
    public URI url() {
        InetAddress address = listen.getAddress();
        String host = address.isAnyLocalAddress() ? "127.0.0.1" : address.getHostAddress();
        return URI.create("http://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + server.getAddress().getPort() + "/");
    }

    /** Returns the address of the page, with the token in its fragment. */
    public URI loginUrl() {
        return URI.create(url() + "#token=" + token);
    }

    /** Returns the login token. */
    public String token() {
        return token;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            UiResponse response;
            try {
                response = answer(exchange);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "A request from the web page failed.", e);
                response = UiResponse.error(
                        500,
                        "fault",
                        "The request failed. cause=" + e.getClass().getName());
            }
            byte[] body = response.body();
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.getResponseHeaders().set("Content-Type", response.type());
            boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(response.status(), hasBody ? body.length : -1);
            if (hasBody) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private UiResponse answer(HttpExchange exchange) throws IOException {
        Headers headers = exchange.getRequestHeaders();
        List<String> hosts = headers.getOrDefault("Host", List.of());
        if (hosts.size() != 1 || !OriginCheck.isOwnHost(hosts.getFirst(), listen.getHostString())) {
            return UiResponse.error(
                    403,
                    "forbidden",
                    "Open the page by IP address, as localhost, or by the name in --listen. host=" + hosts);
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY + 1);
        if (body.length > MAX_BODY) {
            return UiResponse.error(400, "bad-request", "The body is too large. limitBytes=" + MAX_BODY);
        }
        URI uri = exchange.getRequestURI();
        UiRequest request = new UiRequest(
                exchange.getRequestMethod(),
                uri.getRawPath().substring(1) + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery()),
                Objects.requireNonNullElse(headers.getFirst("Content-Type"), ""),
                new String(body, StandardCharsets.UTF_8));
        if (!request.isForApi()) {
            return PageFiles.answer(request);
        }
        if (!OriginCheck.isOwnOrigin(
                hosts.getFirst(), headers.getFirst("Origin"), headers.getFirst("Sec-Fetch-Site"))) {
            return UiResponse.error(403, "forbidden", "Cross-site requests are not allowed.");
        }
        String authorization = headers.getFirst("Authorization");
        if (authorization == null ? access.readsNeedToken() : !isToken(authorization)) {
            return UiResponse.loginRequired(
                    "Log in with the token that locker ui printed at start-up.",
                    "locker ui prints a new one at each start.");
        }
        Viewer.Breaking ifAllowed = authorization == null ? Viewer.Breaking.LOGIN : Viewer.Breaking.ON;
        return api.answer(request, new Operator(access.allowBreak() ? ifAllowed : Viewer.Breaking.OFF, source));
    }

    private boolean isToken(String authorization) {
        String shown = authorization.replaceFirst("(?i)^bearer +", "");
        return MessageDigest.isEqual(token.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
    }

    /** A viewer with the rights of the backend's address. */
    private record Operator(Viewer.Breaking breaking, LockSource source) implements Viewer {
        @Override
        public boolean breakHolds(LockName name, String reason, FencingToken token) {
            return source.breakHolds(name, reason, token);
        }
    }

    /** Stops listening and closes all connections. */
    @Override
    public void close() {
        server.stop(0);
        workers.shutdownNow();
    }
}
