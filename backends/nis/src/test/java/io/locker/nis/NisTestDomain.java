package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spi.Backend;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;

/** A real NIS master with Locker's accounts, for one test, and the clients that the test opens. */
final class NisTestDomain implements AutoCloseable {
    /** Options with timeouts that are too long to expire by accident. */
    static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(10)).withRequestTimeout(Duration.ofMinutes(1));

    final NisLaunchConfig config;
    final TestServer server;
    private final Path secret;
    private final Queue<Runnable> closing = new ConcurrentLinkedQueue<>();

    NisTestDomain(Path folder) throws IOException {
        this(folder, UnaryOperator.identity());
    }

    NisTestDomain(Path folder, UnaryOperator<NisLaunchConfig> change) throws IOException {
        secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(2) + "\n");
        config =
                change.apply(NisLaunchConfig.master(NisAccounts.passwdLines(secret, 59_999, Instant.now()), List.of()));
        server = TestServers.own(config);
    }

    String address() {
        return server.url() + "?secretFile=" + secret;
    }

    StoreBackend store(LockerOptions options) {
        return store("", options);
    }

    StoreBackend store(String parameters, LockerOptions options) {
        Backend store = new NisBackendProvider()
                .open(new BackendProvider.OpenRequest(
                        BackendUri.parse(address() + parameters), options.requestTimeout(), options.time()));
        closing.add(store::close);
        return (StoreBackend) store;
    }

    Locker client(LockerOptions options) {
        Locker locker = Locker.open(address(), options);
        closing.add(locker::close);
        return locker;
    }

    void shell(String script) {
        assertThat(NisLaunchConfig.shell(server, script)).isEmpty();
    }

    /** Takes the lock of the script that builds the map, so that the map falls behind the passwd file. */
    void stopMapBuilds() {
        shell("until ln /var/yp/securenets /var/yp/yppasswd.lock 2>/dev/null; do sleep 0.01; done");
    }

    void resumeMapBuilds() {
        shell("rm /var/yp/yppasswd.lock");
    }

    String passwdFile() {
        try {
            return Files.readString(server.directory().resolve("source/passwd"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (server) {
            closing.forEach(Runnable::run);
        }
    }
}
