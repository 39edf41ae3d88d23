package io.locker.internal.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The choice among writable hosts, on a clock that skips each short wait. */
final class WritableHostsTest {
    private static final long DEADLINE = Duration.ofMinutes(1).toNanos();
    private static final List<String> HOSTS = List.of("a", "b");
    private static final boolean ALONE = false;
    private static final boolean REPLICATES = true;

    private final AtomicLong now = new AtomicLong();
    private final WritableHosts hosts = new WritableHosts(
            new TimeSource() {
                @Override
                public long nanos() {
                    return now.get();
                }

                @Override
                public Timer at(long atNanos, Runnable task) {
                    if (atNanos < DEADLINE) {
                        now.set(atNanos);
                        task.run();
                    }
                    return () -> {};
                }
            },
            DEADLINE);

    private static LiveLocks locks(String session, long revision, boolean mayReplicate) {
        return new LiveLocks(
                session.isEmpty() ? Map.of() : Map.of(session, 1L),
                Map.of("", revision),
                !session.isEmpty(),
                mayReplicate);
    }

    /** Returns a server with a write in a stripe that no other server has. */
    private static LiveLocks diverged(String session, boolean mayReplicate) {
        return new LiveLocks(Map.of(session, 1L), Map.of(session, 1L), true, mayReplicate);
    }

    private String choose(LiveLocks a, LiveLocks b) {
        return reconnect("", a, b);
    }

    private String reconnect(String last, LiveLocks a, LiveLocks b) {
        return hosts.choose(HOSTS, last::equals, host -> Optional.of(host.equals("a") ? a : b));
    }

    private Map<String, String> visitWithSilent(String silentHost) {
        CompletableFuture<String> silent = new CompletableFuture<>();
        CompletableFuture<String> late = new CompletableFuture<>();
        Map<String, String> answers = hosts.visit(
                HOSTS,
                host -> host.equals(silentHost) ? silent.join() : "prompt",
                said -> true,
                late::complete,
                host -> false);
        silent.complete("slow");
        assertThat(late.join()).isEqualTo("slow");
        return answers;
    }

    @Test
    void aLaterSilentHostCostsLessThanASecond() {
        assertThat(visitWithSilent("b")).isEqualTo(Map.of("a", "prompt"));
        assertThat(Duration.ofNanos(now.get())).isBetween(Duration.ofMillis(500), Duration.ofMillis(750));
    }

    @Test
    void aPreferredHostKeepsItsShareOfTheTime() {
        assertThat(visitWithSilent("a")).isEqualTo(Map.of("b", "prompt"));
        assertThat(Duration.ofNanos(now.get())).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(31));
    }

    @Test
    void aSingleWritableHostIsNotRead() {
        assertThat(hosts.<String>choose(List.of("a"), host -> false, host -> {
                    throw new AssertionError(host);
                }))
                .isEqualTo("a");
    }

    @Test
    void aHostThatLacksLiveLocksIsPassedOver() {
        assertThat(choose(locks("", 1, ALONE), locks("s", 2, ALONE))).isEqualTo("b");
        assertThat(choose(locks("", 1, ALONE), locks("s", 2, REPLICATES))).isEqualTo("b");
        assertThat(choose(locks("", 1, REPLICATES), locks("s", 2, ALONE))).isEqualTo("b");
        assertThat(choose(locks("", 3, ALONE), diverged("s", ALONE))).isEqualTo("b");
    }

    @Test
    void aLeadWithinTheReservedNumbersProvesNoWrite() {
        LiveLocks first = new LiveLocks(Map.of(), Map.of("", 1L), false, ALONE, 32);

        assertThat(choose(first, new LiveLocks(Map.of(), Map.of("", 33L), false, ALONE, 32)))
                .isEqualTo("a");
        assertThat(choose(first, new LiveLocks(Map.of(), Map.of("", 34L), false, ALONE, 32)))
                .isEqualTo("b");
    }

    @Test
    void aLaterHeartbeatOfTheSameSessionCounts() {
        LiveLocks renewed = new LiveLocks(Map.of("s", 2L), Map.of("", 1L), true, ALONE);

        assertThat(choose(locks("s", 1, ALONE), renewed)).isEqualTo("b");
        assertThat(choose(new LiveLocks(Map.of("s", 0L), Map.of("", 1L), false, ALONE), renewed))
                .isEqualTo("b");
    }

    @Test
    void ofTwoIdleHostsOneThatIsOnlyBehindIsPassedOver() {
        assertThat(choose(locks("", 1, ALONE), locks("", 2, ALONE))).isEqualTo("b");
        assertThat(choose(locks("", 1, REPLICATES), locks("", 2, ALONE))).isEqualTo("a");
        assertThat(choose(locks("", 1, ALONE), new LiveLocks(Map.of(), Map.of("other", 2L), false, ALONE)))
                .isEqualTo("a");
    }

    @Test
    void anIdleHostNeverReplacesOneInUse() {
        assertThat(choose(locks("s", 1, ALONE), locks("", 2, ALONE))).isEqualTo("a");
    }

    @Test
    void twoHostsInUseAreBothRefused() {
        assertThatThrownBy(() -> choose(locks("s", 1, ALONE), locks("t", 2, ALONE)))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageEndingWith("hosts=[a, b]");
    }

    @Test
    void aCopyThatStillShowsAnEndedSessionProvesNothing() {
        assertThat(choose(locks("", 1, ALONE), locks("ended", 1, ALONE))).isEqualTo("a");
        assertThat(choose(locks("s", 2, ALONE), locks("ended", 1, ALONE))).isEqualTo("a");
        assertThat(choose(locks("", 2, ALONE), locks("ended", 1, REPLICATES))).isEqualTo("a");
        assertThat(choose(locks("", 2, REPLICATES), locks("ended", 1, ALONE))).isEqualTo("a");
        assertThat(now).hasValue(0);
    }

    /** The first host is idle and ahead, and the second has a holder. After a second, they show the given locks. */
    private String chooseInDoubt(LiveLocks a, LiveLocks b) {
        long change = now.get() + Duration.ofSeconds(1).toNanos();
        return hosts.choose(HOSTS, host -> false, host -> {
            if (now.get() < change) {
                return Optional.of(host.equals("a") ? locks("", 2, ALONE) : locks("s", 1, ALONE));
            }
            return Optional.of(host.equals("a") ? a : b);
        });
    }

    @Test
    void aRenewalOutweighsAStrayWrite() {
        LiveLocks renewed = new LiveLocks(Map.of("s", 2L), Map.of("", 1L), true, ALONE);

        assertThat(chooseInDoubt(locks("", 2, ALONE), renewed)).isEqualTo("b");
    }

    @Test
    void theFirstHostStaysOnceTheDoubtHasEnded() {
        assertThat(chooseInDoubt(locks("", 2, ALONE), locks("", 1, ALONE))).isEqualTo("a");
        assertThat(chooseInDoubt(locks("s", 2, ALONE), locks("s", 2, ALONE))).isEqualTo("a");
    }

    @Test
    void aHolderThatStaysInDoubtFailsTheRequestForNow() {
        assertThatThrownBy(() -> choose(locks("", 2, ALONE), locks("s", 1, ALONE)))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isTrue());
        assertThat(Duration.ofNanos(now.get())).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
    }

    @Test
    void sessionsFromBeforeARestartDoNotKeepAHostInUse() {
        LiveLocks restarted = new LiveLocks(Map.of("ended", 1L), Map.of("lost", 1L), false, ALONE);

        assertThat(choose(restarted, locks("s", 2, ALONE))).isEqualTo("b");
        assertThat(choose(locks("s", 2, ALONE), restarted)).isEqualTo("a");
        assertThat(choose(locks("", 2, ALONE), restarted)).isEqualTo("a");
    }

    @Test
    void aReplicaIsNotInUseThroughCopiedSessions() {
        assertThat(choose(locks("s", 1, ALONE), locks("s", 2, REPLICATES))).isEqualTo("a");
    }

    @Test
    void aClientThatReconnectsKeepsAHostThatIsInUse() {
        assertThat(reconnect("a", diverged("s", ALONE), diverged("t", ALONE))).isEqualTo("a");
        assertThat(reconnect("b", diverged("s", ALONE), diverged("t", ALONE))).isEqualTo("b");
    }

    @Test
    void aStrayClientDoesNotDriveAHolderFromItsHost() {
        assertThat(reconnect("a", locks("s", 1, ALONE), locks("stray", 2, ALONE)))
                .isEqualTo("a");
        assertThat(reconnect("b", locks("", 2, ALONE), locks("s", 1, ALONE))).isEqualTo("b");
        assertThat(now).hasValue(0);
    }

    @Test
    void aHostThatMayReplicateIsNeverRefused() {
        assertThat(choose(locks("", 1, REPLICATES), locks("t", 2, REPLICATES))).isEqualTo("a");
        assertThat(choose(diverged("s", REPLICATES), diverged("t", REPLICATES))).isEqualTo("a");
        assertThat(choose(diverged("s", REPLICATES), diverged("t", ALONE))).isEqualTo("a");
    }

    @Test
    void twoNamesOfOneServerAgreeWhileSessionsComeAndGo() {
        AtomicLong reads = new AtomicLong();

        String chosen = hosts.choose(HOSTS, host -> false, host -> {
            long read = reads.incrementAndGet();
            return Optional.of(new LiveLocks(
                    Map.of("s" + (read - 1), 0L, "s" + read, 1L, "long", read), Map.of("", read), true, ALONE));
        });

        assertThat(chosen).isEqualTo("a");
    }
}
