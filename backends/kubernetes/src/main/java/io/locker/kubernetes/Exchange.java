package io.locker.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.locker.kubernetes.Cluster.Endpoint;
import io.locker.kubernetes.LoginSource.Login;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.classic.HttpClient;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;

/**
 * One request, sent at most once, and its response. It has no time limit: any thread can end it with {@link #close}.
 */
final class Exchange implements AutoCloseable {
    private static final int MAX_BODY_BYTES = 64 << 20;
    private static final String ATTRIBUTE = "locker-exchange";

    private final ApiRequest request;
    private final Login login;
    private final Runnable beforeSending;
    private final HttpUriRequestBase message;

    /** Set before the first byte is sent, or by the thread that prevents that. Whoever is first decides. */
    private final AtomicBoolean isDecided = new AtomicBoolean();

    private InputStream content = InputStream.nullInputStream();
    private boolean isSent;
    private @Nullable SSLException failedHandshake;

    /**
     * Creates an exchange that calls {@code beforeSending} once it has a connection, and sends nothing if that throws.
     */
    Exchange(ApiRequest request, Login login, String token, Runnable beforeSending) {
        this.request = request;
        this.login = login;
        this.beforeSending = beforeSending;
        message = new HttpUriRequestBase(request.method(), URI.create("/"));
        message.addHeader("Accept", "application/json");
        if (!token.isEmpty()) {
            message.addHeader("Authorization", "Bearer " + token);
        }
        if (!request.body().isEmpty()) {
            message.setEntity(
                    new ByteArrayEntity(request.body().getBytes(UTF_8), ContentType.create("application/json")));
        }
    }

    static Exchange of(HttpContext context) {
        return (Exchange) context.getAttribute(ATTRIBUTE);
    }

    /** Returns the response. The body of a watch that has started is left for {@link #events}. */
    ApiResponse run(HttpClient http, Endpoint endpoint) throws IOException {
        message.setPath(endpoint.path() + request.path());
        HttpClientContext context = HttpClientContext.create();
        context.setAttribute(ATTRIBUTE, this);
        // The pool reuses a connection only for the login that opened it.
        context.setUserToken(login);
        try {
            HttpHost server = new HttpHost(
                    "https", endpoint.server().host(), endpoint.server().port());
            return read(http.executeOpen(server, message, context));
        } catch (ConnectException e) {
            throw failedHandshake == null ? e : failedHandshake;
        } catch (IllegalStateException e) {
            throw new IOException("The connection was closed.", e);
        }
    }

    private ApiResponse read(ClassicHttpResponse response) throws IOException {
        if (!isSent) {
            throw new IOException("The proxy refused the connection. status=" + response.getCode());
        }
        if (response.getEntity() != null) {
            content = response.getEntity().getContent();
        }
        boolean isStream = request.verb().equals("watch") && response.getCode() == 200;
        byte[] body = isStream ? new byte[0] : content.readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new IOException("The response is too large. maxBytes=" + MAX_BODY_BYTES);
        }
        return new ApiResponse(
                response.getCode(),
                Node.ofJson(new String(body, UTF_8)),
                header(response, "Date"),
                header(response, "Retry-After"));
    }

    private static String header(ClassicHttpResponse response, String name) {
        Header header = response.getFirstHeader(name);
        return header == null ? "" : header.getValue();
    }

    /** Returns the events of the watch that has started, one on each line. */
    BufferedReader events() {
        return new BufferedReader(new InputStreamReader(content, UTF_8));
    }

    /** Remembers a failure, because the library reports only the last address of a name, which may be closed. */
    void shakeHands(SSLSocket tls) throws IOException {
        try {
            tls.startHandshake();
        } catch (SSLException e) {
            failedHandshake = e;
            throw e;
        }
    }

    Login login() {
        return login;
    }

    void requireOpen() throws IOException {
        if (message.isCancelled()) {
            throw new IOException("The request was aborted.");
        }
    }

    /** Called before the first byte. It refuses a second transmission, whatever the library's reason for one. */
    void sending() throws IOException {
        if (isDecided.getAndSet(true)) {
            throw new IOException("The request was aborted, or has been sent before.");
        }
        beforeSending.run();
        isSent = true;
    }

    void closeUnlessSent() {
        if (!isDecided.getAndSet(true)) {
            close();
        }
    }

    /** Closes the connection without waiting for the network, unless the whole response has been read. */
    @Override
    public void close() {
        message.cancel();
    }
}
