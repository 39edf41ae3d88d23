package io.locker.ui.model;

import static io.locker.api.JobState.DIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.locker.api.FencingToken;
import io.locker.api.Liveness;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobStart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LockReaderTest {
    private static final int LOCKS_PER_ROUND = LockReader.BATCH * LockReader.MAX_PAGES_PER_ROUND;

    private final Rounds rounds = new Rounds();
    private final FakeSource source = rounds.source;

    @Test
    void aRoundReadsALimitedNumberOfLocksAndReportsAPartialScan() {
        rounds.addLocks(LOCKS_PER_ROUND + 10);

        assertThat(rounds.next().scan()).isEqualTo(new Scan(false, LOCKS_PER_ROUND, "lock/104999", null, 0));
        assertThat(source.requests).hasValue(2 * LockReader.MAX_PAGES_PER_ROUND);

        Overview all = rounds.next();
        assertThat(all.scan().complete()).isTrue();
        assertThat(all.locks()).hasSize(LOCKS_PER_ROUND + 10);
    }

    @Test
    void contendedAndViewedLocksAreReadBeforeTheRestOfTheScan() {
        rounds.addLocks(2 * LOCKS_PER_ROUND + 10);
        source.set("a", "holder", "waiter").set("z", "holder");
        rounds.next();
        source.set("a", new FencingToken(2048), "waiter");

        Overview all = rounds.next(new LockName("z"));

        assertThat(all.scan().complete()).isFalse();
        assertThat(all.contended()).isEmpty();
        assertThat(all.lock(new LockName("z"))).isPresent();
    }

    @Test
    void aRunThatDiesDuringARoundIsNotAlsoRunning() {
        JobStart start = new JobStart("host-a", FakeSource.TOKEN, Instant.EPOCH, Duration.ZERO, Liveness.ALIVE);
        source.set("backup", "a").record(new JobHistory(new LockName("backup"), List.of()).with(start));
        source.perLock = () -> {
            if (source.locksRead.get() > 2) {
                source.remove("backup");
            }
        };

        Overview all = rounds.next();

        assertThat(Rounds.names(all.locks())).containsExactly("backup");
        assertThat(all.jobs()).extracting(JobStatus::state, JobStatus::running).containsExactly(tuple(DIED, false));
    }

    @Test
    void batchesShrinkWhileEachLockCostsARoundTrip() {
        rounds.addLocks(1_000);
        source.perLock = () -> rounds.time.advance(Duration.ofMillis(20));
        rounds.next();
        source.locksRead.set(0);

        rounds.next();
        assertThat(source.locksRead).hasValue(50);

        source.perLock = () -> {};
        assertThat(rounds.next().locks()).hasSize(1_000);
    }

    @Test
    void beyondTheCapacityOnlyNotableLocksAreKept() {
        Rounds small = new Rounds(8);
        small.addLocks(20);
        small.source.set("z", "holder", "waiter");

        Overview all = small.next();

        assertThat(Rounds.names(all.locks())).hasSize(9).startsWith("z");
        assertThat(all.scan().omitted()).isEqualTo(12);
    }

    @Test
    void theTimelineListsTheChangesBetweenReads() {
        source.set("old", "a");
        rounds.next();
        source.set("new", "b", "c");
        rounds.next();
        source.set("new", "b").remove("old");
        rounds.next();

        assertThat(rounds.timeline.newestFirst())
                .extracting(event -> event.kind() + " "
                        + Optional.ofNullable(event.subject()).orElseThrow().client())
                .containsExactly("ENDED host-a", "LEFT host-c", "QUEUED host-c", "GRANTED host-b");
    }
}
