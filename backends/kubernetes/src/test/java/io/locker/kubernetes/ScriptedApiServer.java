package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.locker.internal.tls.TlsOptions;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/** An HTTPS server on the loopback address, for responses that a real API server does not give on demand. */
final class ScriptedApiServer implements AutoCloseable {
    private static final TestCertificate CERTIFICATE = KubernetesLaunchConfig.certificate();
    private static final SSLContext TLS = new TlsOptions(null, CERTIFICATE.certificate(), CERTIFICATE.key())
            .load()
            .context();

    private final HttpsServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile Function<Request, Reply> script = request -> Reply.ABSENT;

    record Request(String method, String uri, String authorization, int clientPort) {}

    /** A response; the status 0 closes the connection instead, and -1 leaves it silent. */
    record Reply(int status, String body, String retryAfter) {
        static final Reply ABSENT = new Reply(404, "{\"details\":{\"kind\":\"leases\"}}");
        static final Reply HANG_UP = new Reply(0, "");
        static final Reply SILENCE = new Reply(-1, "");

        Reply(int status, String body) {
            this(status, body, "");
        }
    }

    ScriptedApiServer() {
        try {
            server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setHttpsConfigurator(new HttpsConfigurator(TLS));
        server.setExecutor(threads);
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().readAllBytes();
        Request request = new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().toString(),
                String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")),
                exchange.getRemoteAddress().getPort());
        Function<Request, Reply> current = script;
        requests.add(request);
        Reply reply = current.apply(request);
        if (reply.equals(Reply.HANG_UP)) {
            throw new IOException("The script hangs up.");
        }
        if (!reply.equals(Reply.SILENCE)) {
            if (!reply.retryAfter().isEmpty()) {
                exchange.getResponseHeaders().add("Retry-After", reply.retryAfter());
            }
            exchange.sendResponseHeaders(reply.status(), 0);
            exchange.getResponseBody().write(reply.body().getBytes(UTF_8));
            exchange.close();
        }
    }

    void answer(Function<Request, Reply> next) {
        script = next;
    }

    List<Request> requests() {
        return List.copyOf(requests);
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** Returns an address without credentials. */
    String address() {
        return "kubernetes://127.0.0.1:" + port() + "/shop?ca=" + CERTIFICATE.certificate();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
