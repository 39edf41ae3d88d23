package io.locker.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.protocol.ProgressWorld.Bug;
import io.locker.protocol.ProgressWorld.Store;
import io.locker.testsupport.Repetitions;
import java.util.DoubleSummaryStatistics;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the checks of progress on {@code -Dlocker.sim.seeds} seeds from {@code -Dlocker.sim.seed}. */
@Tag("ci")
@Tag("scales")
final class ProgressSimulationTest {
    private static final long FIRST = Long.getLong("locker.sim.seed", Repetitions.firstSeed());
    private static final long SEEDS = Long.getLong("locker.sim.seeds", Repetitions.of(1, 1, 3));

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BURST_ON_A_BUSY_STORE_IS_CHEAP")
    void clientsMakeProgressInAVersionedStore(ProgressCheck check) {
        runSeeds(check, Store.POLLED);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void clientsMakeProgressInAVersionedStoreWithAFeed(ProgressCheck check) {
        runSeeds(check, Store.FEED);
        runSeeds(check, Store.VALUES);
    }

    @Test
    void aTurnTakesFewerThanThreeRequestsIfTheFeedHasValues() {
        ProgressCheck check = ProgressCheck.TAKING_TURNS_IS_CHEAP;

        assertThat(runSeeds(check, Store.VALUES).getMax())
                .as("from seed %d on", FIRST)
                .isLessThan(3);
        assertThat(check.run(0, Store.VALUES, Bug.RELEASE_AWAITS_NO_CLAIM)).isGreaterThan(3);
    }

    @Test
    void aLongQueueThatTakesTurnsWithoutReadsNoticesAKnock() {
        run(ProgressCheck.DISTANT_WRITER_JOINS_A_BUSY_QUEUE, Store.VALUES, 100_025_970);
    }

    @Test
    void lateAndRepeatedValuesEndNoHoldUnlessAnOldOneIsTrusted() {
        ProgressCheck check = ProgressCheck.EVERY_CLAIM_IS_QUEUED_SOON;

        runSeeds(check, Store.DISORDERED_VALUES);

        assertThatThrownBy(() -> check.run(0, Store.DISORDERED_VALUES, Bug.OLD_VALUE_TRUSTED))
                .hasMessageContaining("a carried value has ended a hold");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = ".*_(CHEAP|QUICK)")
    void clientsMakeProgressInAStoreWithAnInbox(ProgressCheck check) {
        runSeeds(check, Store.INBOX);
    }

    @Test
    void timedWaitersLoseFewGrantsToSlowWakeUps() {
        DoubleSummaryStatistics share = runSeeds(ProgressCheck.TIMED_WAITERS_GET_HALF, Store.SLOW_INBOX);

        assertThat(share.getMin()).as("the least share, from seed %d on", FIRST).isGreaterThan(0.9);
    }

    @Test
    void aBurstOfClientsDoesNotOverloadAStoreWithAFeed() {
        runSeeds(ProgressCheck.BURST_ON_A_BUSY_STORE_IS_CHEAP, Store.FEED);
    }

    private static DoubleSummaryStatistics runSeeds(ProgressCheck check, Store store) {
        DoubleSummaryStatistics measured = LongStream.range(FIRST, FIRST + SEEDS)
                .mapToDouble(seed -> run(check, store, seed))
                .summaryStatistics();
        System.out.printf("check=%s store=%s min=%.2f max=%.2f%n", check, store, measured.getMin(), measured.getMax());
        return measured;
    }

    private static double run(ProgressCheck check, Store store, long seed) {
        try {
            return check.run(seed, store, Bug.NONE);
        } catch (AssertionError | IllegalStateException e) {
            throw new AssertionError(
                    "The check failed. store=" + store + " seed=" + seed + " why=" + e.getMessage(), e);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "LEAVER_CHECKS_NOBODY, INBOX, DEAD_HOLDER_IS_PASSED",
        "LATE_GRANT_PASSED_ON, POLLED, TIMED_WAITERS_GET_HALF",
        "KNOCK_IGNORED, POLLED, DISTANT_WRITER_PASSES_READERS",
        "KNOCK_IGNORED, FEED, DISTANT_WRITER_PASSES_A_BUSY_ONE",
        "KNOCK_IGNORED, POLLED, DISTANT_WRITER_JOINS_A_BUSY_QUEUE",
        "KNOCK_STAYS, POLLED, DEAD_CLIENT_STOPS_NOBODY",
        "LOSER_NEVER_POSTS, INBOX, DISTANT_READER_JOINS_READERS",
        "FAILURE_IS_FINAL, FEED, LOCK_IS_BACK_WITH_THE_STORE",
        "POLLS_IGNORE_THE_QUEUE, POLLED, HAND_OVER_IS_QUICK",
        "NO_BACK_OFF, POLLED, READERS_ARE_CHEAP"
    })
    void aPlantedBugIsFoundWithinFiveSeeds(Bug bug, Store store, ProgressCheck check) {
        assertThatThrownBy(() -> LongStream.range(0, 5).forEach(seed -> check.run(seed, store, bug)))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void aSeedGivesTheSameRunEachTime() {
        ProgressCheck check = ProgressCheck.HAND_OVER_IS_QUICK;
        double first = check.run(7, Store.POLLED, Bug.NONE);

        assertThat(check.run(7, Store.POLLED, Bug.NONE)).isEqualTo(first);
    }
}
