package io.locker.nis;

import static io.locker.nis.NisTestDomain.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.NisLaunchConfig;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real NIS master whose map lags, that restarts, is full or is misconfigured. */
@Tag("ci")
class NisFaultTest {
    private static final LockName NAME = new LockName("orders");

    private final SkippingTime time = new SkippingTime();

    @TempDir
    private Path folder;

    private static SwapResult swap(StoreBackend store, LockName name, long expected, String document) {
        return store.compareAndSet(new Swap(name, expected, document, Swap.Taken.NOTHING, Set.of()));
    }

    private static <T> CompletableFuture<T> start(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    @Test
    void aLaggingMapDoesNotLetASecondWriterWin() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            StoreBackend store = domain.store(PATIENT);
            domain.stopMapBuilds();
            CompletableFuture<SwapResult> first = start(() -> swap(store, NAME, 0, "first"));
            Await.until("the file has the write", () -> domain.passwdFile().contains(",first"));
            CompletableFuture<SwapResult> second = start(() -> swap(domain.store(PATIENT), NAME, 0, "second"));
            Await.always(Duration.ofMillis(300), "both wait for the map", () -> !first.isDone() && !second.isDone());

            domain.resumeMapBuilds();

            assertThat(Await.get(first).applied()).isTrue();
            assertThat(Await.get(second))
                    .isEqualTo(new SwapResult(false, Await.get(first).record()));
        }
    }

    @Test
    void aHeartbeatThatTheMapDoesNotShowYetSavesItsSession() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            StoreSessions owner = domain.store(PATIENT).sessions();
            StoreSessions observer = domain.store(PATIENT.withTime(time)).sessions();
            owner.open(new NewSession("a", Duration.ofHours(1), "ann"), new NobodyToWake());
            assertThat(observer.bury(Set.of("a"))).isEmpty();
            domain.stopMapBuilds();
            String before = domain.passwdFile();
            CompletableFuture<Boolean> beat = start(() -> owner.beat("a"));
            Await.until("the file has the heartbeat", () -> !domain.passwdFile().equals(before));

            time.skip(Duration.ofHours(2));
            CompletableFuture<Set<String>> dead = start(() -> observer.bury(Set.of("a")));
            Await.always(Duration.ofMillis(300), "the observer waits for the map", () -> !dead.isDone());
            domain.resumeMapBuilds();

            assertThat(Await.get(dead)).isEmpty();
            assertThat(Await.get(beat)).isTrue();
            time.skip(Duration.ofHours(2));
            assertThat(observer.bury(Set.of("a"))).containsExactly("a");
            assertThat(owner.beat("a")).isFalse();
        }
    }

    @Test
    void aWriteThatTheMapNeverShowsHasAnUnknownOutcome() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            StoreBackend store = domain.store(PATIENT.withTime(time));
            domain.stopMapBuilds();
            CompletableFuture<SwapResult> write = start(() -> swap(store, NAME, 0, "first"));
            Await.until("the file has the write", () -> domain.passwdFile().contains(",first"));

            time.skip(PATIENT.requestTimeout());

            assertThatThrownBy(() -> Await.get(write)).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
    }

    @Test
    void aSkippedMapBuildIsRequestedAgain() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            domain.shell("cd /var/yp/locker.test; mv Makefile real; echo 'passwd: ; mv real Makefile' >Makefile");

            assertThat(swap(domain.store(PATIENT), NAME, 0, "first").applied()).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void debiansOwnMakefileHandlesAFullAccount() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            domain.shell("rm /var/yp/locker.test/Makefile");
            StoreBackend store = domain.store(PATIENT);
            String longest = "x".repeat(GecosBucket.CAPACITY - "1234567890123456;orders,1234567890123456,".length());
            LockName neighbour = Stream.iterate(0, i -> i + 1)
                    .map(i -> new LockName("n" + i))
                    .filter(name -> NisAccounts.ofLock(name).equals(NisAccounts.ofLock(NAME)))
                    .findFirst()
                    .orElseThrow();

            long revision = swap(store, NAME, 0, longest).record().revision();

            assertThatThrownBy(() -> swap(store, neighbour, 0, "y")).hasMessageContaining("is full");
            assertThatThrownBy(() -> swap(store, NAME, revision, longest + "x")).hasMessageContaining("too large");
            assertThat(store.read(NAME).document()).isEqualTo(longest);
        }
    }

    @Test
    @Tag("slow")
    void locksOutliveARestartOfTheMaster() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            StoreBackend store = domain.store(PATIENT);
            StoreBackend idle = domain.store(PATIENT);
            long revision = swap(store, NAME, 0, "first").record().revision();

            domain.server.kill();
            assertThatThrownBy(() -> swap(store, NAME, revision, "lost"))
                    .isInstanceOf(BackendUnavailableException.class);
            domain.server.restart();

            assertThat(idle.read(NAME).document()).isEqualTo("first");
            assertThat(swap(store, NAME, revision, "second").record().revision())
                    .isGreaterThan(revision);
        }
    }

    @Test
    void aWriteWhoseConnectionIsCutIsNotRepeated() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder);
                ServerSocket yppasswdd = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            StoreBackend store = domain.store("&yppasswddPort=" + yppasswdd.getLocalPort(), PATIENT);
            CompletableFuture<SwapResult> write = start(() -> swap(store, NAME, 0, "first"));

            try (Socket connection = yppasswdd.accept()) {
                assertThat(connection.getInputStream().read()).isNotNegative();
            }

            assertThatThrownBy(() -> Await.get(write)).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
    }

    @Test
    @Tag("slow")
    void aMasterThatForbidsChfnIsReportedWithTheRemedy() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(
                folder, usual -> new NisLaunchConfig(usual.sources(), "", usual.ypservPort(), usual.yppasswddPort()))) {
            StoreBackend store = domain.store(PATIENT.withRequestTimeout(Duration.ofSeconds(10)));

            assertThatThrownBy(() -> swap(store, NAME, 0, "first"))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageContaining("-e chfn");
        }
    }

    @Test
    @Tag("slow")
    void aDamagedOrMissingAccountIsNotTreatedAsAFreeLock() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            StoreBackend store = domain.store(PATIENT);
            String edit = "sed -i '/^" + NisAccounts.ofLock(NAME) + ":/";
            String build = "' /var/source/passwd; make -s -C /var/yp/locker.test passwd";

            domain.shell(edit + "s|:/:|?:/:|" + build);
            assertThatThrownBy(() -> store.read(NAME)).hasMessageContaining("that Locker did not write");
            domain.shell(edit + "d" + build);
            assertThatThrownBy(() -> store.read(NAME)).hasMessageContaining("locker nis-accounts");
        }
    }

    @Test
    void shortLivedClientsRemoveADeadSession() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            List<String> ids = Stream.iterate(0, i -> i + 1)
                    .map(i -> "session" + i)
                    .filter(id -> NisAccounts.ofSession(id).equals(NisAccounts.ofSession("dead")))
                    .limit(2)
                    .toList();
            StoreSessions owner = domain.store(PATIENT).sessions();
            owner.open(new NewSession(ids.get(0), Duration.ofHours(1), "ann"), new NobodyToWake());
            owner.open(new NewSession("dead", Duration.ofSeconds(1), "ann"), new NobodyToWake());
            Await.letPass(Duration.ofMillis(2_100));

            domain.store(PATIENT)
                    .sessions()
                    .open(new NewSession(ids.get(1), Duration.ofHours(1), "job"), new NobodyToWake());

            assertThat(domain.passwdFile().contains(";dead,")).isFalse();
            assertThat(owner.beat(ids.get(0))).isTrue();
        }
    }

    @Test
    void aHeartbeatAbandonsASilentConnectionAtItsOwnTimeout() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder);
                FaultProxy proxy = new FaultProxy(domain.config.ypservPort())) {
            StoreBackend store = domain.store("&ypservPort=" + proxy.port(), PATIENT);
            store.sessions().open(new NewSession("a", Duration.ofHours(1), "ann"), new NobodyToWake());
            proxy.freeze();
            CompletableFuture<?> first = start(() -> store.read(NAME));
            CompletableFuture<?> reads = CompletableFuture.allOf(first, start(() -> store.read(NAME)));
            Await.until("the client has a second connection", () -> proxy.connections() >= 2);
            proxy.thaw();
            Await.get(reads);
            proxy.dropSilently();

            assertThatThrownBy(() ->
                            Await.get(start(() -> store.sessions().beat("a", Duration.ofMillis(200))), Await.SOON))
                    .hasCauseInstanceOf(BackendUnavailableException.class);
            assertThat(store.sessions().beat("a", Await.SOON)).isTrue();
        }
    }

    @Test
    void aRunningClientFollowsAChangeOfTheSecret() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            StoreBackend store = domain.store(PATIENT);
            Path secret = Files.writeString(folder.resolve("secret"), "another secret, ".repeat(3));
            Files.write(
                    domain.server.directory().resolve("source/passwd"),
                    NisAccounts.passwdLines(secret, 59_999, Instant.now()));
            domain.shell("make -s -C /var/yp/locker.test passwd");

            assertThat(swap(store, NAME, 0, "first").applied()).isTrue();
        }
    }

    @Test
    void accountsMayHashASecretWithOrWithoutItsByteOrderMark() throws Exception {
        try (NisTestDomain domain = new NisTestDomain(folder)) {
            String secret = "a secret, ".repeat(4);
            Files.writeString(folder.resolve("secret"), "\ufeff" + secret + "\r\n");
            List<AccountPasswordDeriver> readings = AccountPasswordDeriver.readings(folder.resolve("secret"));
            Path plain = Files.writeString(folder.resolve("plain"), secret);
            assertThat(NisAccounts.header(readings.get(0)))
                    .isEqualTo(NisAccounts.header(AccountPasswordDeriver.read(plain)));
            Files.write(
                    domain.server.directory().resolve("source/passwd"),
                    NisAccounts.passwdLines(readings.get(1), 59_999, Instant.now()));
            domain.shell("make -s -C /var/yp/locker.test passwd");

            assertThat(swap(domain.store(PATIENT), NAME, 0, "first").applied()).isTrue();
        }
    }

    private static final class NobodyToWake implements StoreSessions.WakeListener {
        @Override
        public void wake(LockName name) {}

        @Override
        public void gap() {}
    }
}
