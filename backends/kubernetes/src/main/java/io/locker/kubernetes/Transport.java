package io.locker.kubernetes;

import io.locker.internal.proxy.Route;
import io.locker.kubernetes.Cluster.Endpoint;
import io.locker.kubernetes.LoginSource.Login;
import io.locker.spi.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.HttpRoute;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.io.ConnectionEndpoint;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.SocketConfig;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * An Apache HttpClient for one route, which follows no redirect and repeats no request. This class is thread-safe.
 *
 * <p>HttpClient's log is off, because it would contain tokens.
 *
 * <p>The JDK's {@code HttpsURLConnection} does not fit: it takes its proxy, authenticator and pool from the whole
 * process, and can resend a write.
 */
final class Transport implements AutoCloseable {
    private static final Duration MAX_PER_ADDRESS = Duration.ofSeconds(2);

    /** The check that the server has not closed a connection takes a millisecond, which a busy client is spared. */
    private static final TimeValue CHECK_AFTER = TimeValue.ofMilliseconds(20);

    private final Endpoint endpoint;
    private final Route route;
    private final Timeout perAddress;
    private final Addresses addresses = new Addresses();
    private final PoolingHttpClientConnectionManager pool;
    private final CloseableHttpClient http;

    Transport(Endpoint endpoint, Route route, Duration requestTimeout) {
        this.endpoint = endpoint;
        this.route = route;
        perAddress = Timeout.of(Collections.min(List.of(MAX_PER_ADDRESS, requestTimeout.dividedBy(2))));
        pool = newPool();
        http = newClient();
    }

    /** The pool has no limit, because the runner's lanes bound the requests. Callers end a read that takes too long. */
    private PoolingHttpClientConnectionManager newPool() {
        SocketConfig.Builder sockets = SocketConfig.custom().setSoTimeout(Timeout.DISABLED);
        HostPort proxy = route.proxy();
        if (proxy != null && route.isSocks()) {
            sockets.setSocksProxyAddress(InetSocketAddress.createUnresolved(proxy.host(), proxy.port()));
        }
        Http1Config limits = Http1Config.custom()
                .setMaxLineLength(1 << 16)
                .setMaxHeaderCount(200)
                .build();
        return PoolingHttpClientConnectionManagerBuilder.create()
                .setMaxConnTotal(Integer.MAX_VALUE)
                .setMaxConnPerRoute(Integer.MAX_VALUE)
                .setDnsResolver(addresses)
                .setTlsSocketStrategy((socket, host, port, config, context) -> secure(socket, Exchange.of(context)))
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(limits)
                        .build())
                .setDefaultSocketConfig(sockets.build())
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(perAddress)
                        .setValidateAfterInactivity(CHECK_AFTER)
                        .build())
                .build();
    }

    private CloseableHttpClient newClient() {
        HttpClientBuilder builder = HttpClientBuilder.create()
                .setConnectionManager(pool)
                .setUserAgent("locker")
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableContentCompression()
                .disableCookieManagement()
                .setDefaultCookieSpecRegistry(name -> null)
                .addExecInterceptorBefore(ChainElement.MAIN_TRANSPORT.name(), "sending", (request, scope, chain) -> {
                    Exchange.of(scope.clientContext).sending();
                    return chain.proceed(request, scope);
                });
        HostPort proxy = route.proxy();
        if (proxy == null || route.isSocks()) {
            return builder.setRoutePlanner(new DefaultRoutePlanner(null)).build();
        }
        BasicCredentialsProvider credentials = new BasicCredentialsProvider();
        if (!route.user().isEmpty()) {
            credentials.setCredentials(
                    new AuthScope(proxy.host(), proxy.port()),
                    new UsernamePasswordCredentials(
                            route.user(), route.password().toCharArray()));
        }
        return builder.setProxy(new HttpHost(proxy.host(), proxy.port()))
                .setDefaultCredentialsProvider(credentials)
                .build();
    }

    private SSLSocket secure(Socket plain, Exchange exchange) throws IOException {
        // The library goes on to the next address even after an abort.
        exchange.requireOpen();
        SSLSocket tls = (SSLSocket) exchange.login()
                .tls()
                .getSocketFactory()
                .createSocket(plain, endpoint.certifiedName(), endpoint.server().port(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        tls.setSoTimeout(addresses.areSeveral ? perAddress.toMillisecondsIntBound() : 0);
        exchange.shakeHands(tls);
        tls.setSoTimeout(0);
        addresses.lastGood = plain.getInetAddress();
        return tls;
    }

    /**
     * Starts at the address that worked last, or else at each in turn, so that silent ones cannot use up every call.
     */
    private final class Addresses extends SystemDefaultDnsResolver {
        private final AtomicInteger turn = new AtomicInteger();
        private volatile @Nullable InetAddress lastGood;
        private volatile boolean areSeveral;

        @Override
        public List<InetSocketAddress> resolve(String host, int port) throws UnknownHostException {
            if (route.isSocks()) {
                return List.of(InetSocketAddress.createUnresolved(host, port));
            }
            List<InetAddress> all = new ArrayList<>(List.of(resolve(host)));
            areSeveral = all.size() > 1;
            int good = all.indexOf(lastGood);
            lastGood = null;
            Collections.rotate(all, -(good >= 0 ? good : turn.getAndIncrement()));
            return all.stream()
                    .map(address -> new InetSocketAddress(address, port))
                    .toList();
        }
    }

    /** Sends the request of an exchange, and reads the response. */
    ApiResponse send(Exchange exchange) throws IOException {
        return exchange.run(http, endpoint);
    }

    /** The pool's own method would wait for each server to confirm the end of TLS, and block all requests meanwhile. */
    void closeIdle(Login login) {
        try {
            for (HttpRoute target : pool.getRoutes()) {
                for (int idle = pool.getStats(target).getAvailable(); idle > 0; idle--) {
                    ConnectionEndpoint connection =
                            pool.lease("close", target, login).get(perAddress);
                    connection.close(CloseMode.IMMEDIATE);
                    pool.release(connection, login, TimeValue.ZERO_MILLISECONDS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException | IllegalStateException closed) {
            // A pool without a limit refuses a lease only when it is closed, together with its connections.
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }
}
