package io.locker.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.locker.testsupport.server.DynaliteLaunchConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A server on the loopback address that gives the responses of DynamoDB that dynalite cannot give. */
final class ScriptedServer implements AutoCloseable {
    /** Closes the connection after the request has arrived. */
    static final HttpHandler DISCONNECT = HttpExchange::close;

    /** Never responds. */
    static final HttpHandler SILENCE = exchange -> {};

    private final HttpServer server;
    private final Queue<HttpHandler> script = new ConcurrentLinkedQueue<>();
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile HttpHandler otherwise = table("");

    record Request(String operation, String body, String authorization) {}

    ScriptedServer() {
        this(null);
    }

    ScriptedServer(@Nullable SSLContext tls) {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try {
            server = tls == null ? HttpServer.create(address, 0) : HttpsServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.createContext("/", exchange -> {
            String target = Objects.toString(exchange.getRequestHeaders().getFirst("X-Amz-Target"), "");
            // Chosen first, because a test may change the script once it sees the request.
            HttpHandler response = Objects.requireNonNullElse(script.poll(), otherwise);
            requests.add(new Request(
                    target.substring(target.indexOf('.') + 1),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8),
                    Objects.toString(exchange.getRequestHeaders().getFirst("Authorization"), "")));
            response.handle(exchange);
        });
        server.start();
    }

    /** Describes a suitable table with further fields. To any other operation, this is a success without a result. */
    static HttpHandler table(String fields) {
        return respond(200, description(fields));
    }

    static String description(String fields) {
        return """
                {"Table": {%s "TableName": "locks",
                 "KeySchema": [{"AttributeName": "pk", "KeyType": "HASH"}, {"AttributeName": "sk", "KeyType": "RANGE"}],
                 "AttributeDefinitions": [
                   {"AttributeName": "pk", "AttributeType": "S"}, {"AttributeName": "sk", "AttributeType": "S"}]}}
                """.formatted(fields);
    }

    static HttpHandler error(int status, String code) {
        return respond(
                status, "{\"__type\": \"com.amazonaws.dynamodb.v20120810#" + code + "\", \"message\": \"said\"}");
    }

    static HttpHandler respond(int status, String json) {
        return exchange -> {
            byte[] body = json.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        };
    }

    /** Sets the responses to the next requests. */
    void next(HttpHandler... responses) {
        script.addAll(List.of(responses));
    }

    /** Sets the response to all requests after the script. */
    void always(HttpHandler response) {
        otherwise = response;
    }

    List<Request> requests(String operation) {
        return requests.stream()
                .filter(request -> request.operation().equals(operation))
                .toList();
    }

    int port() {
        return server.getAddress().getPort();
    }

    String address() {
        return DynaliteLaunchConfig.address(port(), "locks");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
