package io.locker.dynamodb;

import io.locker.internal.hosts.RotatingResolver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.http.conn.ssl.SSLConnectionSocketFactory;
import org.apache.http.protocol.HttpContext;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.apache.ApacheHttpClient;
import software.amazon.awssdk.http.apache.ProxyConfiguration;
import software.amazon.awssdk.utils.ProxyConfigProvider;

/**
 * The SDK's Apache client, which never repeats a request, with idle connections that can be closed. The SDK closes
 * connections only with their client, so each connection has a client of its own.
 *
 * <p>A failure before the request's body was sent is a {@link ConnectException}. This class is thread-safe.
 */
@SuppressWarnings("deprecation") // an application's version of the SDK may lack the successor, apache5-client
final class SuspendableHttpClient implements SdkHttpClient {
    /** Less than the usual idle timeouts of servers, whose close could otherwise cross a write. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(4);

    private final Supplier<SSLContext> tls;
    private final Deque<SdkHttpClient> idle = new ConcurrentLinkedDeque<>();
    private final AtomicInteger generation = new AtomicInteger();
    private final RotatingResolver resolver = new RotatingResolver();
    private volatile boolean closed;

    SuspendableHttpClient(Supplier<SSLContext> tls) {
        this.tls = tls;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        int born = generation.get();
        byte[] content = SdkBytes.fromInputStream(
                        request.contentStreamProvider().orElseThrow().newStream())
                .asByteArrayUnsafe();
        ByteArrayInputStream unsent = new ByteArrayInputStream(content);
        SdkHttpClient client = Objects.requireNonNullElseGet(idle.poll(), () -> newClient(request.httpRequest()));
        ExecutableHttpRequest exchange = client.prepareRequest(HttpExecuteRequest.builder()
                .request(request.httpRequest())
                .contentStreamProvider(() -> unsent)
                .build());
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                try {
                    return buffered(exchange.call());
                } catch (IOException e) {
                    if (generation.get() == born) { // an older request went to an address that is no longer in front
                        resolver.reportFailure(request.httpRequest().host());
                    }
                    // The fault has probably hit the idle connections too, and each would cost another timeout.
                    suspend();
                    throw unsent.available() < content.length
                            ? e
                            : (IOException) new ConnectException("The connection failed. cause=" + e).initCause(e);
                } finally {
                    release(client, born);
                }
            }

            @Override
            public void abort() {
                exchange.abort();
            }
        };
    }

    private void release(SdkHttpClient client, int born) {
        idle.push(client);
        if ((closed || generation.get() != born) && idle.remove(client)) {
            client.close();
        }
    }

    /** Reads the whole response, which frees its connection. */
    private static HttpExecuteResponse buffered(HttpExecuteResponse response) throws IOException {
        try (InputStream body = response.responseBody().orElseGet(AbortableInputStream::createEmpty)) {
            return HttpExecuteResponse.builder()
                    .response(response.httpResponse())
                    .responseBody(AbortableInputStream.create(new ByteArrayInputStream(body.readAllBytes())))
                    .build();
        }
    }

    private SdkHttpClient newClient(SdkHttpRequest target) {
        return ApacheHttpClient.builder()
                .maxConnections(1)
                .dnsResolver(name -> resolver.resolve(name).toArray(InetAddress[]::new))
                .connectionMaxIdleTime(MAX_IDLE)
                .useIdleConnectionReaper(false)
                .socketTimeout(Duration.ofDays(1)) // the SDK aborts each request at its own timeout
                .proxyConfiguration(proxy(target))
                .socketFactory(new SSLConnectionSocketFactory(tls.get()) {
                    @Override
                    public Socket createLayeredSocket(Socket plain, String host, int port, HttpContext context)
                            throws IOException {
                        return handshake(plain, host, port);
                    }
                })
                .build();
    }

    /** Trusts the certificates that are current when the connection opens. */
    private Socket handshake(Socket plain, String host, int port) throws IOException {
        SSLSocket socket = (SSLSocket) tls.get().getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    /** By itself, the SDK's client ignores {@code HTTPS_PROXY}, and domains in {@code NO_PROXY}. */
    static ProxyConfiguration proxy(SdkHttpRequest target) {
        ProxyConfiguration.Builder proxy =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
        ProxyConfigProvider given = ProxyConfigProvider.fromSystemEnvironmentSettings(true, true, target.protocol());
        if (given != null
                && given.host() != null
                && Stream.concat(Stream.of("localhost|127\\.[0-9.]+|\\[::1]"), given.nonProxyHosts().stream())
                        .map(hosts -> "(?i)(.*\\.)?(" + hosts.strip().replaceFirst("^\\.(?!\\*)", "") + ")")
                        .noneMatch(target.host()::matches)) {
            proxy.endpoint(URI.create("http://" + given.host() + ":" + (given.port() > 0 ? given.port() : 80)));
            given.userName().ifPresent(proxy::username);
            given.password().ifPresent(proxy::password);
        }
        return proxy.build();
    }

    /** Closes the idle connections now, and the others when their requests end. */
    void suspend() {
        generation.incrementAndGet();
        for (SdkHttpClient next = idle.poll(); next != null; next = idle.poll()) {
            next.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        suspend();
    }
}
