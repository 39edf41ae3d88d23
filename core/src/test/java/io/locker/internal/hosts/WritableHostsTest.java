package io.locker.internal.hosts;

import static io.locker.internal.hosts.LiveLocks.Replicates.NO;
import static io.locker.internal.hosts.LiveLocks.Replicates.UNKNOWN;
import static io.locker.internal.hosts.LiveLocks.Replicates.YES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.hosts.LiveLocks.Replicates;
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

    private static LiveLocks locks(String session, long revision, Replicates replicates) {
        return new LiveLocks(session.isEmpty() ? Map.of() : Map.of(session, 1L), Map.of("", revision), replicates);
    }

    private String choose(LiveLocks a, LiveLocks b) {
        return hosts.choose(HOSTS, host -> Optional.of(host.equals("a") ? a : b));
    }

    @Test
    void aSilentHostDelaysTheChoiceByLessThanASecond() {
        CompletableFuture<String> silent = new CompletableFuture<>();
        CompletableFuture<String> late = new CompletableFuture<>();

        Map<String, String> answers =
                hosts.visit(HOSTS, host -> host.equals("a") ? silent.join() : "prompt", said -> true, late::complete);

        assertThat(answers).isEqualTo(Map.of("b", "prompt"));
        assertThat(Duration.ofNanos(now.get())).isBetween(Duration.ofMillis(500), Duration.ofMillis(750));
        silent.complete("slow");
        assertThat(late.join()).isEqualTo("slow");
    }

    @Test
    void aSingleWritableHostIsNotRead() {
        assertThat(hosts.<String>choose(List.of("a"), host -> {
                    throw new AssertionError(host);
                }))
                .isEqualTo("a");
    }

    @Test
    void aHostThatLacksLiveLocksIsPassedOver() {
        assertThat(choose(locks("", 1, UNKNOWN), locks("s", 2, UNKNOWN))).isEqualTo("b");
        assertThat(choose(locks("", 3, NO), locks("s", 2, NO))).isEqualTo("b");
        assertThat(choose(locks("", 1, NO), locks("s", 2, YES))).isEqualTo("b");
    }

    @Test
    void aLaterHeartbeatOfTheSameSessionCounts() {
        assertThat(choose(locks("s", 1, NO), new LiveLocks(Map.of("s", 2L), Map.of("", 1L), NO)))
                .isEqualTo("b");
    }

    @Test
    void anIdleHostIsNoReasonToPassOverAnother() {
        assertThat(choose(locks("", 1, NO), locks("", 2, NO))).isEqualTo("a");
    }

    @Test
    void twoHostsInUseAreBothRefused() {
        assertThatThrownBy(() -> choose(locks("s", 1, NO), locks("t", 2, NO)))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageEndingWith("hosts=[a, b]");
    }

    @Test
    void aCopyThatStillShowsAnEndedSessionProvesNothing() {
        assertThat(choose(locks("", 2, UNKNOWN), locks("ended", 1, UNKNOWN))).isEqualTo("a");
        assertThat(choose(locks("", 2, NO), locks("ended", 1, YES))).isEqualTo("a");
        assertThat(choose(locks("", 2, YES), locks("ended", 1, NO))).isEqualTo("a");
    }

    @Test
    void hostsThatBothReplicateAreNotCompared() {
        assertThat(choose(locks("s", 1, YES), locks("t", 2, YES))).isEqualTo("a");
    }

    @Test
    void aHostThatMayReplicateGetsTimeToCatchUp() {
        long lag = Duration.ofMillis(300).toNanos();

        String chosen = hosts.choose(
                HOSTS, host -> Optional.of(locks("s", host.equals("a") && now.get() < lag ? 1 : 2, UNKNOWN)));

        assertThat(chosen).isEqualTo("a");
    }

    @Test
    void twoNamesOfOneServerAgreeWhileSessionsComeAndGo() {
        AtomicLong reads = new AtomicLong();

        String chosen = hosts.choose(HOSTS, host -> Optional.of(locks("s" + reads.incrementAndGet(), reads.get(), NO)));

        assertThat(chosen).isEqualTo("a");
    }
}
