package io.locker.nis;

import static io.locker.nis.NisTestDomain.PATIENT;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.MergeOptions;
import io.locker.api.NotPermittedException;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testsupport.server.NisLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Locks on a real NIS master, as programs use them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NisLockTest {
    private NisTestDomain domain;
    private Locker ann;
    private Locker bob;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        domain = new NisTestDomain(folder);
        ann = domain.client(PATIENT.withHolder("ann"));
        bob = domain.client(PATIENT.withHolder("bob"));
    }

    @AfterAll
    void stop() {
        if (domain != null) {
            domain.close();
        }
    }

    @Test
    void aWaiterLeavesNoTraceAndGetsAGreaterToken() throws Exception {
        Hold first = ann.lock("waited").tryAcquire().orElseThrow();
        assertThat(bob.lock("waited").tryAcquire()).isEmpty();
        CompletableFuture<Hold> turn = bob.lock("waited").acquireAsync();
        Await.always(
                Duration.ofMillis(400),
                "bob waits outside the map",
                () -> !turn.isDone() && ann.lock("waited").inspect().waiters().isEmpty());

        assertThat(first.release()).isEqualTo(Release.RELEASED);

        try (Hold second = Await.get(turn)) {
            assertThat(second.token()).isGreaterThan(first.token());
        }
        assertThat(domain.passwdFile()).doesNotContain("waited");
    }

    @Test
    void oneOfTwoConcurrentAttemptsWins() throws Exception {
        for (int round = 0; round < 3; round++) {
            CompletableFuture<Optional<Hold>> other =
                    CompletableFuture.supplyAsync(() -> bob.lock("raced").tryAcquire());
            List<Hold> won = Stream.of(ann.lock("raced").tryAcquire(), Await.get(other))
                    .flatMap(Optional::stream)
                    .toList();

            assertThat(won).hasSize(1);
            won.forEach(Hold::close);
        }
    }

    @Test
    void aSilentHolderIsReplacedAndItsLateReleaseRefused() {
        SkippingTime time = new SkippingTime();
        DistributedLock watched = domain.client(PATIENT.withTime(time).withLease(Duration.ofHours(1)))
                .lock("silent");
        SkippingTime silent = new SkippingTime().withoutTimersBeyond(Duration.ofSeconds(3));
        Hold old = domain.client(PATIENT.withTime(silent).withLease(Duration.ofMinutes(5)))
                .lock("silent")
                .tryAcquire()
                .orElseThrow();
        assertThat(watched.tryAcquire()).isEmpty();

        time.skip(Duration.ofMinutes(5));

        try (Hold next = watched.tryAcquire().orElseThrow()) {
            assertThat(next.token()).isGreaterThan(old.token());
            assertThat(old.release()).isEqualTo(Release.ALREADY_LOST);
            assertThat(ann.lock("silent").inspect().holders().get(0).token()).isEqualTo(next.token());
        }
    }

    @Test
    void aNameMayContainCharactersThatPasswdFilesForbid() {
        String name = "odd:#;,~3a ü\ud83d\udd12\\";
        try (Hold hold = ann.lock(name).tryAcquire().orElseThrow()) {
            assertThat(bob.names("odd", "", 9)).containsExactly(hold.name());
            assertThat(bob.lock(name).tryAcquire()).isEmpty();
        }
    }

    @Test
    void namesAreListedInTheOrderOfTheirCodePoints() {
        try (Hold low = ann.lock("order\uffee").tryAcquire().orElseThrow();
                Hold high = ann.lock("order\ud83d\udd12").tryAcquire().orElseThrow()) {
            assertThat(bob.names("order", "", 9)).containsExactly(low.name(), high.name());
            assertThat(bob.names("order", low.name().value(), 9)).containsExactly(high.name());
        }
    }

    @Test
    void unsupportedFeaturesAreRefusedWithAClearMessage() {
        refused(() -> ann.lock("no").shared().tryAcquire(), "has only exclusive locks");
        refused(() -> ann.semaphore("no", 2).tryAcquire(1), "has only exclusive locks");
        refused(() -> ann.election("no"), "has only exclusive locks");
        refused(() -> ann.lock("no").takeTicket(), "has no queue");
        refused(() -> ann.singleFlight("no"), "has no queue");
        refused(() -> ann.mergePoint("no", MergeOptions.text(), batch -> {}), "has no queue");
        try (Hold hold = ann.lock("no").tryAcquire().orElseThrow()) {
            refused(() -> hold.downgrade(LockMode.SHARED), "has only exclusive locks");
            refused(() -> hold.attach("value", Duration.ofHours(1)), "has no clock");
        }
    }

    private static void refused(ThrowingCallable call, String why) {
        assertThatThrownBy(call).isInstanceOf(NotPermittedException.class).hasMessageContaining(why);
    }

    @Test
    void aLockThatCanNeverFitIsRefusedWithoutWaiting() {
        assertThatThrownBy(() -> ann.lock(":".repeat(255))
                        .acquire(AcquireOptions.within(Duration.ofHours(1)).purpose("p".repeat(99))))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("too large for NIS");
    }

    @Test
    void aWrongSecretIsRefusedAtStartUp(@TempDir Path folder) throws IOException {
        Path other = Files.writeString(folder.resolve("other"), "x".repeat(32));

        assertThatThrownBy(() -> Locker.open(domain.server.url() + "?secretFile=" + other, PATIENT))
                .isInstanceOf(NotPermittedException.class)
                .is(REFUSED_LOGIN)
                .hasMessageContaining("another secret");
    }

    @Test
    void anUnknownDomainIsRefusedAtTheStart() {
        assertThatThrownBy(() -> Locker.open(domain.address().replace(NisLaunchConfig.DOMAIN, "other"), PATIENT))
                .hasMessageContaining("does not serve this domain");
    }

    @Test
    void withFixedPortsRpcbindIsNotUsed() {
        String address = domain.address().replace(":" + domain.server.port(), ":" + TestServers.freePort())
                + "&ypservPort=" + domain.config.ypservPort() + "&yppasswddPort=" + domain.config.yppasswddPort();
        try (Locker locker = Locker.open(address, PATIENT)) {
            assertThat(locker.lock("fixed").tryAcquire().orElseThrow().release())
                    .isEqualTo(Release.RELEASED);
        }
    }
}
