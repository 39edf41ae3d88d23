package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.SslOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.internal.tls.TlsOptions;
import io.locker.redis.connection.RedisConnector;
import io.locker.spi.HostPort;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.TestCertificate;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS with each source of settings, against a server that requires a client certificate. Sets system properties. */
@Isolated
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RedisTlsTest {
    private static final LockName NAME = new LockName("orders/42");

    private Path folder;
    private TestCertificate files;
    private SSLContext context;
    private TestServer server;

    @BeforeAll
    void startServer(@TempDir Path temporary) {
        folder = temporary;
        files = TestCertificate.make(folder, "san=ip:127.0.0.1");
        context = new TlsOptions(files.certificate(), files.certificate(), files.key())
                .load()
                .context();
        server = TestServers.own(new TlsRedisLaunchConfig(files.certificate(), files.key(), "yes"));
    }

    @AfterAll
    void endServer() {
        if (server != null) {
            server.close();
        }
    }

    private StoreBackend open(RedisOptions options) {
        return options.open(server.url(), Await.SOON);
    }

    private RedisOptions lettuces(SSLParameters parameters) {
        return RedisOptions.defaults()
                .withSslOptions(SslOptions.builder()
                        .trustManager(files.certificate().toFile())
                        .keyManager(files.certificate().toFile(), files.key().toFile(), null)
                        .sslParameters(() -> parameters)
                        .build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void interruptedCallersExchangeLargeRecords(String protocol) throws Exception {
        SSLParameters parameters = new SSLParameters(null, new String[] {protocol});
        Thread.currentThread().interrupt();
        try (StoreBackend store = open(RedisOptions.defaults().withSslContext(context, parameters))) {
            assertThat(Thread.interrupted()).isTrue();
            List<FutureTask<String>> callers = new ArrayList<>();
            for (int caller = 0; caller < 3; caller++) {
                LockName name = new LockName(protocol + "/" + caller);
                String request = name.value().repeat(30_000);
                callers.add(new FutureTask<>(() -> {
                    Thread.currentThread().interrupt();
                    return store.post(name, List.of(request), Set.of())
                            .inbox()
                            .get(0)
                            .request();
                }));
                new Thread(callers.get(caller)).start();
            }

            for (int caller = 0; caller < 3; caller++) {
                assertThat(Await.get(callers.get(caller))).isEqualTo((protocol + "/" + caller).repeat(30_000));
            }
        }
    }

    @Test
    void lettucesOptionsSupplyTrustAndTheClientCertificate() {
        try (StoreBackend store = open(lettuces(new SSLParameters()))) {
            assertThat(store.read(NAME).isEmpty()).isTrue();
        }
    }

    @Test
    void noSettingTurnsOffTheCheckOfTheHostName() {
        SSLParameters unchecked = new SSLParameters();
        unchecked.setEndpointIdentificationAlgorithm("");
        for (RedisOptions options :
                List.of(lettuces(unchecked), RedisOptions.defaults().withSslContext(context, unchecked))) {
            assertThatThrownBy(() -> options.open("rediss://localhost:" + server.port(), Await.SOON))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("matching localhost");
        }
    }

    @Test
    void aClientWithoutACertificateUsesTheJvmsKeyStore() {
        String address = server.url() + "?ca=" + files.certificate();
        assertThatThrownBy(() -> RedisTestStore.open(address)).isInstanceOf(BackendUnavailableException.class);

        Map<String, String> properties = Map.of(
                "javax.net.ssl.keyStore",
                folder.resolve("store.p12").toString(),
                "javax.net.ssl.keyStorePassword",
                "for-this-test");
        properties.forEach(System::setProperty);
        try (StoreBackend store = RedisTestStore.open(address)) {
            assertThat(store.read(NAME).isEmpty()).isTrue();
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }
    }

    @Test
    void aTrustManagerThatHangsDoesNotOutlastTheTimeout() throws Exception {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        CompletableFuture<Boolean> called = new CompletableFuture<>();
        SSLContext hanging = trustingAll(() -> {
            called.complete(true);
            done.join();
        });
        RedisOptions options = RedisOptions.defaults().withSslContext(hanging, new SSLParameters());
        try {
            // On a busy machine, an attempt may time out before it reaches the trust manager.
            Await.until(Await.EVENTUALLY, "an attempt reaches the trust manager", () -> {
                assertThatThrownBy(() -> options.open(server.url(), Duration.ofMillis(500)))
                        .isInstanceOf(BackendUnavailableException.class);
                return called.isDone();
            });
        } finally {
            done.complete(true);
        }
    }

    @Test
    void everySourceOfSettingsSendsTheHostNameForSni() throws Exception {
        TlsOptions address = new TlsOptions(files.certificate(), null, null);
        for (RedisOptions options : List.of(
                RedisOptions.defaults(),
                lettuces(new SSLParameters()),
                RedisOptions.defaults().withSslContext(context, new SSLParameters()))) {
            try (RedisConnector connector = new RedisConnector(address, options.overrides(), TimeSource.system())) {
                SSLEngine engine = Objects.requireNonNull(connector.engine(new HostPort("cache.example.org", 6380)));
                ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());

                engine.wrap(ByteBuffer.allocate(0), hello);

                assertThat(new String(hello.array(), StandardCharsets.ISO_8859_1))
                        .contains("cache.example.org");
            }
        }
    }

    private static SSLContext trustingAll(Runnable check) throws Exception {
        SSLContext trusting = SSLContext.getInstance("TLS");
        TrustManager manager = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {
                check.run();
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        trusting.init(null, new TrustManager[] {manager}, null);
        return trusting;
    }

    @ParameterizedTest
    @CsvSource({"rediss, certific", "redis, try rediss://"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The test needs several loopback addresses.")
    void aClosedAddressDoesNotHideTheErrorOfAnother(String scheme, String error) throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.2 redis.test\n127.0.0.1 redis.test\n");

        TestProcess.Result result = TestProcess.java(
                        List.of("-Djdk.net.hosts.file=" + hosts),
                        LockTakingProgram.class,
                        scheme + "://redis.test:" + server.port())
                .run();

        assertThat(result.output()).contains(error).doesNotContain("Connection refused");
    }
}
