package io.locker.dynamodb;

import io.locker.internal.proxy.ProcessProxy;
import io.locker.internal.proxy.Route;
import io.locker.internal.proxy.RouteSelector;
import io.locker.internal.proxy.RouteSelector.RoutesFailedException;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * Sends the SDK's requests through a proxy of the process or directly, whichever works. It never repeats a write that
 * may have arrived. A failure that has certainly changed nothing is a {@link ConnectException}. This class is
 * thread-safe.
 */
final class RoutingHttpClient implements SdkHttpClient {
    private final OpenRequest settings;
    private final Supplier<SSLContext> tls;
    private final Map<String, String> environment;
    private final Map<Route, SuspendableHttpClient> clients = new ConcurrentHashMap<>();

    /** Set by the first request, because the SDK chooses the server's name. */
    private final AtomicReference<@Nullable RouteSelector> selector = new AtomicReference<>();

    private volatile @Nullable Route lastAnswered;
    private volatile boolean closed;

    RoutingHttpClient(OpenRequest settings, Supplier<SSLContext> tls, Map<String, String> environment) {
        this.settings = settings;
        this.tls = tls;
        this.environment = environment;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        if (selector.get() == null) {
            selector.compareAndSet(null, new RouteSelector(routesTo(request.httpRequest()), settings.time()));
        }
        return new RoutedRequest(request, Objects.requireNonNull(selector.get()));
    }

    /** The SDK's client lets Locker open only the sockets for TLS, so only those can use SOCKS. */
    private List<Route> routesTo(SdkHttpRequest target) {
        HostPort server = HostPort.parse(target.host(), target.port()).orElseThrow();
        return ProcessProxy.routesTo(target.protocol(), server, environment).stream()
                .filter(route -> !route.isSocks() || target.protocol().equals("https"))
                .toList();
    }

    private SuspendableHttpClient client(Route route) {
        SuspendableHttpClient client = clients.computeIfAbsent(route, absent -> new SuspendableHttpClient(route, tls));
        if (closed) {
            client.close();
        }
        return client;
    }

    private final class RoutedRequest implements ExecutableHttpRequest {
        private final HttpExecuteRequest request;
        private final RouteSelector routes;
        private volatile @Nullable Exchange current;
        private volatile boolean aborted;

        RoutedRequest(HttpExecuteRequest request, RouteSelector routes) {
            this.request = request;
            this.routes = routes;
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            try {
                HttpExecuteResponse response = routes.send(settings.requestTimeout(), this::exchangeOn);
                lastAnswered = Objects.requireNonNull(current).route();
                return response;
            } catch (RoutesFailedException e) {
                Exchange last = Objects.requireNonNull(current);
                if (last.mayBeFaultOfRoute()) {
                    routes.avoid(last.route());
                }
                throw last.mayHaveArrived()
                        ? e
                        : (IOException)
                                new ConnectException("The connection failed. " + e.getMessage()).initCause(e.last());
            }
        }

        private Exchange exchangeOn(Route route) {
            Exchange exchange = new Exchange(request, route, client(route), route.equals(lastAnswered));
            current = exchange;
            if (aborted) {
                exchange.abort();
            }
            return exchange;
        }

        @Override
        public void abort() {
            aborted = true;
            Exchange exchange = current;
            if (exchange != null) {
                exchange.abort();
            }
        }
    }

    /** Returns the field that names the proxies in a message, after a space; empty if there is no proxy. */
    String proxyField() {
        RouteSelector routes = selector.get();
        return routes == null ? "" : routes.proxyField();
    }

    /** Closes the idle connections now, and the others when their requests end. */
    void suspend() {
        clients.values().forEach(SuspendableHttpClient::suspend);
    }

    @Override
    public void close() {
        closed = true;
        clients.values().forEach(SuspendableHttpClient::close);
    }
}
