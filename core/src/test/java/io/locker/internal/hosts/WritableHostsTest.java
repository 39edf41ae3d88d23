package io.locker.internal.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice among writable hosts, on a clock that skips each short wait. */
final class WritableHostsTest {
    private static final long DEADLINE = Duration.ofMinutes(1).toNanos();
    private static final List<String> HOSTS = List.of("a", "b");
    private static final String REFUSES = "refuses";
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
        return outcome(HOSTS, last, host -> host.equals("a") ? a : b);
    }

    /** Returns the chosen host, or {@link #REFUSES}. */
    private String outcome(List<String> writable, String last, Function<String, LiveLocks> reader) {
        try {
            return hosts.choose(writable, host -> Optional.empty(), last::equals, reader.andThen(Optional::of));
        } catch (BackendUnavailableException e) {
            assertThat(e.mayPass()).isTrue();
            assertThat(e).hasMessageEndingWith("make all but the primary read-only. hosts=" + writable);
            return REFUSES;
        }
    }

    /** Each state is "idle" or "used", and a revision. The holder of a used host is unknown to the others. */
    private String outcomeOfStates(String last, String... states) {
        List<String> writable = List.of("a", "b", "c").subList(0, states.length);
        return outcome(writable, last, host -> {
            String state = states[writable.indexOf(host)];
            return locks(state.startsWith("used") ? host : "", Long.parseLong(state.substring(5)), ALONE);
        });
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
        assertThat(hosts.<String>choose(List.of("a"), Optional::of, host -> false, host -> {
                    throw new AssertionError(host);
                }))
                .isEqualTo("a");
    }

    /** The letter of a host is its server's identity. Server a is idle and behind, and any other is in use. */
    private String chooseAmongAliases(String last, List<String> read, String... writable) {
        return hosts.choose(List.of(writable), host -> Optional.of(host.substring(0, 1)), last::equals, host -> {
            read.add(host);
            return Optional.of(host.startsWith("a") ? locks("", 1, ALONE) : locks("s", 2, ALONE));
        });
    }

    @Test
    void theHostsOfOneServerAreNotRead() {
        List<String> read = new ArrayList<>();

        assertThat(chooseAmongAliases("", read, "a1", "a2", "a3")).isEqualTo("a1");
        assertThat(read).isEmpty();
    }

    @Test
    void twoServersAreComparedThroughOneHostEach() {
        List<String> read = new ArrayList<>();

        assertThatThrownBy(() -> chooseAmongAliases("", read, "a1", "a2", "b1", "b2"))
                .hasMessageEndingWith("hosts=[a1, b1]");
        assertThat(read).containsOnly("a1", "b1");
    }

    @Test
    void aClientKeepsItsServerThroughAnotherOfItsHosts() {
        assertThat(chooseAmongAliases("b2", new ArrayList<>(), "a1", "b1", "b2"))
                .isEqualTo("b1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # a    | b      | new     | used a  | used b
            idle 1 | idle 2 | refuses | a       | b
            idle 1 | used 2 | refuses | refuses | b
            used 1 | idle 2 | a       | a       | a
            used 1 | used 2 | refuses | a       | b
            idle 2 | idle 1 | a       | a       | a
            idle 2 | used 1 | refuses | refuses | b
            used 2 | idle 1 | a       | a       | a
            used 2 | used 1 | a       | a       | a
            """)
    void ofTwoHostsAClientTakesTheFirstOrItsOwnOrRefuses(String a, String b, String fresh, String ofA, String ofB) {
        assertThat(List.of("", "a", "b"))
                .map(last -> outcomeOfStates(last, a, b))
                .containsExactly(fresh, ofA, ofB);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # a    | b      | c      | new     | used a  | used b  | used c
            used 3 | idle 1 | idle 2 | a       | a       | a       | a
            idle 2 | idle 1 | used 3 | refuses | refuses | refuses | c
            idle 1 | used 3 | idle 2 | refuses | refuses | b       | refuses
            idle 1 | used 3 | used 2 | refuses | refuses | b       | c
            idle 1 | idle 2 | used 3 | refuses | refuses | refuses | c
            used 1 | used 2 | used 3 | refuses | a       | b       | c
            """)
    void eachFurtherHostIsComparedWithTheChosenOne(ArgumentsAccessor row) {
        List<String> cells = row.toList().stream().map(String::valueOf).toList();

        assertThat(List.of("", "a", "b", "c"))
                .map(last -> outcomeOfStates(last, cells.get(0), cells.get(1), cells.get(2)))
                .isEqualTo(cells.subList(3, 7));
    }

    @Test
    void aHostThatLacksLiveLocksIsRefused() {
        assertThat(choose(locks("", 1, ALONE), locks("s", 2, REPLICATES))).isEqualTo(REFUSES);
        assertThat(choose(locks("", 3, ALONE), diverged("s", ALONE))).isEqualTo(REFUSES);
    }

    @Test
    void aWritableReplicaThatLacksThePrimarysLocksIsRefused() {
        assertThat(choose(locks("", 1, REPLICATES), locks("s", 2, ALONE))).isEqualTo(REFUSES);
        assertThat(choose(locks("s", 1, REPLICATES), locks("s", 2, ALONE))).isEqualTo(REFUSES);
    }

    @Test
    void aLeadWithinTheReservedNumbersProvesNoWrite() {
        LiveLocks first = new LiveLocks(Map.of(), Map.of("", 1L), false, ALONE, 32);

        assertThat(choose(first, new LiveLocks(Map.of(), Map.of("", 33L), false, ALONE, 32)))
                .isEqualTo("a");
        assertThat(choose(first, new LiveLocks(Map.of(), Map.of("", 34L), false, ALONE, 32)))
                .isEqualTo(REFUSES);
    }

    @Test
    void aLaterHeartbeatOfTheSameSessionCounts() {
        LiveLocks renewed = new LiveLocks(Map.of("s", 2L), Map.of("", 1L), true, ALONE);

        assertThat(choose(locks("s", 1, ALONE), renewed)).isEqualTo(REFUSES);
        assertThat(choose(new LiveLocks(Map.of("s", 0L), Map.of("", 1L), false, ALONE), renewed))
                .isEqualTo(REFUSES);
    }

    @Test
    void anIdleFirstHostIsTakenIfItReplicatesOrHasWritesOfItsOwn() {
        assertThat(choose(locks("", 1, REPLICATES), locks("", 2, ALONE))).isEqualTo("a");
        assertThat(choose(locks("", 1, ALONE), new LiveLocks(Map.of(), Map.of("other", 2L), false, ALONE)))
                .isEqualTo("a");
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
        return outcome(HOSTS, "", host -> {
            if (now.get() < change) {
                return host.equals("a") ? locks("", 2, ALONE) : locks("s", 1, ALONE);
            }
            return host.equals("a") ? a : b;
        });
    }

    @Test
    void aRenewalEndsTheDoubtWithARefusal() {
        LiveLocks renewed = new LiveLocks(Map.of("s", 2L), Map.of("", 1L), true, ALONE);

        assertThat(chooseInDoubt(locks("", 2, ALONE), renewed)).isEqualTo(REFUSES);
        assertThat(Duration.ofNanos(now.get())).isLessThan(Duration.ofSeconds(2));
    }

    @Test
    void theFirstHostStaysOnceTheDoubtHasEnded() {
        assertThat(chooseInDoubt(locks("", 2, ALONE), locks("", 1, ALONE))).isEqualTo("a");
        assertThat(chooseInDoubt(locks("s", 2, ALONE), locks("s", 2, ALONE))).isEqualTo("a");
    }

    @Test
    void aHolderThatStaysInDoubtFailsTheRequestForNow() {
        assertThat(choose(locks("", 2, ALONE), locks("s", 1, ALONE))).isEqualTo(REFUSES);
        assertThat(Duration.ofNanos(now.get())).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
    }

    @Test
    void sessionsFromBeforeARestartDoNotKeepAHostInUse() {
        LiveLocks restarted = new LiveLocks(Map.of("ended", 1L), Map.of("lost", 1L), false, ALONE);

        assertThat(reconnect("a", restarted, locks("s", 2, ALONE))).isEqualTo(REFUSES);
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
    void aReplicaIsTakenBesideAnotherOrWithHoldersOfItsOwn() {
        assertThat(choose(locks("", 1, REPLICATES), locks("t", 2, REPLICATES))).isEqualTo("a");
        assertThat(choose(diverged("s", REPLICATES), diverged("t", REPLICATES))).isEqualTo("a");
        assertThat(choose(diverged("s", REPLICATES), diverged("t", ALONE))).isEqualTo("a");
    }

    @Test
    void twoNamesOfOneServerAgreeWhileSessionsComeAndGo() {
        AtomicLong reads = new AtomicLong();

        String chosen = hosts.choose(HOSTS, host -> Optional.empty(), host -> false, host -> {
            long read = reads.incrementAndGet();
            return Optional.of(new LiveLocks(
                    Map.of("s" + (read - 1), 0L, "s" + read, 1L, "long", read), Map.of("", read), true, ALONE));
        });

        assertThat(chosen).isEqualTo("a");
    }
}
