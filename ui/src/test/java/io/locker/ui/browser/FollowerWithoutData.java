package io.locker.ui.browser;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.locker.ui.web.PageFiles;
import io.locker.ui.web.UiRequest;
import io.locker.ui.web.UiResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Serves the page, but none of its data. */
final class FollowerWithoutData implements AutoCloseable {
    /** The status of the answers: 404 from a leader without a page, or 307 to a leader that cannot be trusted. */
    volatile int status = 404;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    FollowerWithoutData() throws IOException {
        server.createContext("/", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().substring(1);
        UiRequest request = new UiRequest("GET", path, "", "");
        UiResponse response = request.isForApi()
                ? new UiResponse(status, "application/problem+json", "{}")
                : PageFiles.answer(request);
        try (exchange) {
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.getResponseHeaders().set("Content-Type", response.type());
            exchange.getResponseHeaders().set("Location", url() + "leader");
            exchange.sendResponseHeaders(response.status(), response.body().length);
            exchange.getResponseBody().write(response.body());
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
