package io.locker.dynamodb;

import io.locker.internal.hosts.RotatingResolver;
import io.locker.internal.proxy.Route;
import io.locker.spi.HostPort;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.http.HttpHost;
import org.apache.http.client.protocol.HttpClientContext;
import org.apache.http.conn.ssl.SSLConnectionSocketFactory;
import org.apache.http.protocol.HttpContext;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache.ApacheHttpClient;
import software.amazon.awssdk.http.apache.ProxyConfiguration;

/**
 * The SDK's Apache client for one route, with idle connections that can be closed. The SDK closes connections only with
 * their client, so each connection has a client of its own. This class is thread-safe.
 *
 * <p>The SDK has deprecated {@code apache-client} in favour of {@code apache5-client}, which Locker could use only by
 * shading it. An application's BOM can select an SDK before 2.41, which lacks it. Spring would also prefer HttpClient 5
 * to the JDK's client, and then repeat a POST after a 503, and share cookies between users.
 *
 * <p>Locker's POM therefore excludes {@code apache5-client}, and that exclusion can also affect the application's own
 * use of the SDK. So Locker makes sure that the SDK still has one synchronous and one asynchronous HTTP client.
 *
 * <p>Locker cannot use whichever client the SDK finds, because there may be none, or {@code url-connection-client}. The
 * connections of that client belong to the JVM, so {@code suspend} could not close them. Netty and the AWS Common
 * Runtime are several times as large as {@code apache-client}.
 */
@SuppressWarnings("deprecation") // an application's version of the SDK may lack the successor, apache5-client
final class SuspendableHttpClient implements SdkHttpClient {
    /** Less than the usual idle timeouts of servers, whose close could otherwise cross a write. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(4);

    private final Route route;
    private final Supplier<SSLContext> tls;
    private final Deque<SdkHttpClient> idle = new ConcurrentLinkedDeque<>();
    private final AtomicInteger generation = new AtomicInteger();
    private final RotatingResolver resolver = new RotatingResolver();
    private volatile boolean closed;

    SuspendableHttpClient(Route route, Supplier<SSLContext> tls) {
        this.route = route;
        this.tls = tls;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        int born = generation.get();
        SdkHttpClient client = Objects.requireNonNullElseGet(idle.poll(), this::newClient);
        ExecutableHttpRequest exchange = client.prepareRequest(request);
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                try {
                    return buffered(exchange.call());
                } catch (IOException e) {
                    if (generation.get() == born) { // an older request went to an address that is no longer in front
                        resolver.reportFailure(firstHop(request.httpRequest().host()));
                    }
                    // The fault has probably hit the idle connections too, and each would cost another timeout.
                    suspend();
                    throw e;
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

    private SdkHttpClient newClient() {
        return ApacheHttpClient.builder()
                .maxConnections(1)
                .dnsResolver(this::resolve)
                .connectionMaxIdleTime(MAX_IDLE)
                .useIdleConnectionReaper(false)
                .socketTimeout(Duration.ofDays(1)) // the SDK aborts each request at its own timeout
                .proxyConfiguration(httpProxy())
                .socketFactory(new TlsSockets())
                .build();
    }

    private InetAddress[] resolve(String name) throws UnknownHostException {
        return resolver.resolve(firstHop(name)).toArray(InetAddress[]::new);
    }

    /** A proxy resolves the server's name itself. */
    private String firstHop(String server) {
        HostPort proxy = route.proxy();
        return proxy == null ? server : proxy.host();
    }

    /** Opens TLS connections, also through a SOCKS proxy, which the SDK does not support. */
    private final class TlsSockets extends SSLConnectionSocketFactory {
        TlsSockets() {
            super(tls.get());
        }

        @Override
        public Socket createSocket(HttpContext context) {
            HostPort proxy = route.proxy();
            Proxy socks = proxy != null && route.isSocks()
                    ? new Proxy(Proxy.Type.SOCKS, InetSocketAddress.createUnresolved(proxy.host(), proxy.port()))
                    : Proxy.NO_PROXY;
            return new Socket(socks) {
                @Override
                public void connect(SocketAddress firstHop, int timeout) throws IOException {
                    HttpHost server =
                            HttpClientContext.adapt(context).getHttpRoute().getTargetHost();
                    super.connect(
                            route.isSocks()
                                    ? InetSocketAddress.createUnresolved(server.getHostName(), server.getPort())
                                    : firstHop,
                            timeout);
                }
            };
        }

        @Override
        public Socket createLayeredSocket(Socket plain, String host, int port, HttpContext context) throws IOException {
            return handshake(plain, host, port);
        }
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

    private ProxyConfiguration httpProxy() {
        ProxyConfiguration.Builder settings =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariableValues(false);
        HostPort proxy = route.proxy();
        if (proxy != null && !route.isSocks()) {
            // A URI cannot hold every host name, such as one with an underscore, so the resolver supplies the host.
            settings.endpoint(URI.create("http://proxy:" + proxy.port()));
            if (!route.user().isEmpty()) {
                settings.username(route.user()).password(route.password());
            }
        }
        return settings.build();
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
