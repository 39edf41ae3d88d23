package io.locker.testsupport.sim;

import static io.locker.testsupport.sim.Simulation.Kind.HOST;
import static io.locker.testsupport.sim.Simulation.Kind.STORE;
import static io.locker.testsupport.sim.world.CheckedProperty.ANSWERED;
import static io.locker.testsupport.sim.world.CheckedProperty.DEAD_FOR_GOOD;
import static io.locker.testsupport.sim.world.CheckedProperty.EXCLUSION;
import static io.locker.testsupport.sim.world.CheckedProperty.FAIRNESS;
import static io.locker.testsupport.sim.world.CheckedProperty.FENCE;
import static io.locker.testsupport.sim.world.CheckedProperty.FIFO;
import static io.locker.testsupport.sim.world.CheckedProperty.LIVENESS;
import static io.locker.testsupport.sim.world.CheckedProperty.LOSS_IS_TOLD;
import static io.locker.testsupport.sim.world.CheckedProperty.LOST_SESSION_CLOSED;
import static io.locker.testsupport.sim.world.CheckedProperty.MACHINE;
import static io.locker.testsupport.sim.world.CheckedProperty.MERGED;
import static io.locker.testsupport.sim.world.CheckedProperty.NOTHING_APPEARS;
import static io.locker.testsupport.sim.world.CheckedProperty.NOTHING_LEFT;
import static io.locker.testsupport.sim.world.CheckedProperty.NOTHING_VANISHES;
import static io.locker.testsupport.sim.world.CheckedProperty.PROMPTNESS;
import static io.locker.testsupport.sim.world.CheckedProperty.REPLICAS;
import static io.locker.testsupport.sim.world.CheckedProperty.TICKETS;
import static io.locker.testsupport.sim.world.CheckedProperty.TOKEN_ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.sim.world.PlantedBug;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every planted bug is found within a few seeds, by a checker that watches over what it breaks. */
@Tag("ci")
@Tag("alone")
@Execution(ExecutionMode.CONCURRENT)
final class PlantedBugTest {
    private static final int LEAST_BUGS = 25;

    /** Where the search for rare bugs begins. A seed that has gone stale only costs time. */
    private static final Map<PlantedBug, Integer> FIRST_SEEDS = Map.of(
            PlantedBug.UNFLUSHED_RELEASE_FORGOTTEN,
            1155,
            PlantedBug.FAILURE_FORGOTTEN,
            107,
            PlantedBug.EXPIRY_UNCHECKED,
            515,
            PlantedBug.LEASE_FROM_REPLY,
            501,
            PlantedBug.UNKNOWN_TAKEN_FOR_FAILED,
            487,
            PlantedBug.PAUSE_SKIPPED,
            85,
            PlantedBug.ORPHAN_KEPT,
            688);

    static List<PlantedBugSearch> table() {
        return List.of(
                PlantedBugSearch.of(PlantedBug.REVISION_DRAWN_EARLY, STORE, TOKEN_ORDER),
                PlantedBugSearch.of(PlantedBug.SWAP_IGNORES_EXPECTED, STORE, NOTHING_VANISHES, FIFO, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.SWAP_TWICE, STORE, TOKEN_ORDER, FIFO, NOTHING_VANISHES, NOTHING_APPEARS),
                PlantedBugSearch.of(PlantedBug.TAKEN_TWICE, STORE, NOTHING_APPEARS),
                PlantedBugSearch.of(PlantedBug.NEWCOMER_IGNORES_INBOX, STORE, FIFO),
                PlantedBugSearch.of(PlantedBug.REMOVE_IGNORES_EXPECTED, STORE, NOTHING_VANISHES),
                PlantedBugSearch.of(PlantedBug.POST_LOST, STORE, NOTHING_VANISHES),
                PlantedBugSearch.of(PlantedBug.INBOX_DROPPED_AT_SWAP, STORE, NOTHING_VANISHES),
                PlantedBugSearch.of(PlantedBug.POST_SEEN_LATE, STORE, NOTHING_VANISHES, FIFO, NOTHING_APPEARS),
                PlantedBugSearch.of(PlantedBug.INBOX_REVERSED, STORE, FIFO, LIVENESS, NOTHING_APPEARS),
                PlantedBugSearch.of(PlantedBug.WAKES_NEVER_SENT, STORE, PROMPTNESS),
                PlantedBugSearch.of(PlantedBug.NO_WAKES_AND_NO_POLL, STORE, LIVENESS, NOTHING_LEFT, PROMPTNESS),
                PlantedBugSearch.of(PlantedBug.WAKE_UP_BEFORE_COMMIT, STORE, NOTHING_APPEARS, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.LATE_WAKE_UP_BELIEVED, STORE, NOTHING_VANISHES, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.REVISIONS_START_AGAIN, STORE, TOKEN_ORDER),
                PlantedBugSearch.of(PlantedBug.PAUSE_SKIPPED, STORE, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.READ_FORGETS_A_HOLD, STORE, NOTHING_VANISHES, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.GRANT_UNFLUSHED, STORE, EXCLUSION, TOKEN_ORDER, TICKETS),
                PlantedBugSearch.of(PlantedBug.UNFLUSHED_RELEASE_FORGOTTEN, STORE, NOTHING_LEFT, LIVENESS),
                PlantedBugSearch.of(PlantedBug.DELTA_UNVERIFIED, STORE, NOTHING_APPEARS),
                PlantedBugSearch.of(PlantedBug.EXPIRY_BY_CLIENT_CLOCK, STORE, EXCLUSION, TOKEN_ORDER),
                PlantedBugSearch.of(PlantedBug.LIVING_BURIED, STORE, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.DEAD_IN_NAME_ONLY, STORE, NOTHING_VANISHES, DEAD_FOR_GOOD),
                PlantedBugSearch.of(PlantedBug.BEAT_REVIVES, STORE, DEAD_FOR_GOOD),
                PlantedBugSearch.of(PlantedBug.DEAD_NEVER_BURIED, STORE, LIVENESS, NOTHING_LEFT),
                PlantedBugSearch.of(PlantedBug.LEASE_FROM_REPLY, STORE, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.LEASE_FROM_RETRY, STORE, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.NO_MARGIN, STORE, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.NO_DEADLINE, STORE, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.EXPIRED_HOLD_EXTENDED, STORE, EXCLUSION, LOSS_IS_TOLD),
                PlantedBugSearch.of(PlantedBug.LOSS_UNTOLD, STORE, LOSS_IS_TOLD, LIVENESS),
                PlantedBugSearch.of(PlantedBug.LOST_SESSION_LEFT_OPEN, STORE, LOST_SESSION_CLOSED),
                PlantedBugSearch.of(PlantedBug.UNKNOWN_TAKEN_FOR_FAILED, STORE, NOTHING_LEFT, LIVENESS, MERGED),
                PlantedBugSearch.of(PlantedBug.ORPHAN_KEPT, STORE, NOTHING_LEFT, LIVENESS),
                PlantedBugSearch.of(PlantedBug.HAND_OVER_WITHOUT_TOKEN, STORE, TOKEN_ORDER),
                PlantedBugSearch.of(PlantedBug.HAND_OVER_UNBOUNDED, STORE, FAIRNESS, TOKEN_ORDER),
                PlantedBugSearch.of(PlantedBug.KEPT_TOKENS_OVERRUN, STORE, TOKEN_ORDER),
                PlantedBugSearch.of(PlantedBug.KEPT_RECALLED_IN_USE, STORE, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.KEPT_FOR_EVER, STORE, LIVENESS),
                PlantedBugSearch.of(PlantedBug.UNLIMITED_WAIT_GIVES_UP, STORE, LIVENESS),
                PlantedBugSearch.of(PlantedBug.TIMEOUT_INHERITED, STORE, LIVENESS),
                PlantedBugSearch.of(PlantedBug.TRY_WITHOUT_DEADLINE, STORE, ANSWERED),
                PlantedBugSearch.of(PlantedBug.REST_LEFT_TO_OTHERS, STORE, PROMPTNESS),
                PlantedBugSearch.of(PlantedBug.NUMBER_GUESSED, STORE, TICKETS),
                PlantedBugSearch.of(PlantedBug.MODE_LOST, STORE, EXCLUSION, TOKEN_ORDER, MACHINE),
                PlantedBugSearch.of(PlantedBug.MULTI_LOCK_KEEPS_GREATER_NAMES, STORE, LIVENESS),
                PlantedBugSearch.of(PlantedBug.WORK_RENUMBERED, STORE, MERGED),
                PlantedBugSearch.of(PlantedBug.WORK_TAKEN_FOR_DONE, STORE, MERGED),
                PlantedBugSearch.of(PlantedBug.RESULTS_MIXED_UP, STORE, MERGED),
                PlantedBugSearch.of(PlantedBug.UNKNOWN_WORK_CALLED_FAILED, STORE, MERGED),
                PlantedBugSearch.of(PlantedBug.SENT_WORK_CALLED_UNSEEN, STORE, MERGED),
                PlantedBugSearch.of(PlantedBug.FAILURE_FORGOTTEN, STORE, MERGED),
                PlantedBugSearch.of(PlantedBug.RESOURCE_UNFENCED, STORE, FENCE));
    }

    static List<PlantedBugSearch> hosts() {
        return List.of(
                PlantedBugSearch.of(PlantedBug.DEAD_NEVER_BURIED, HOST, LIVENESS, NOTHING_LEFT),
                PlantedBugSearch.of(PlantedBug.NO_DEADLINE, HOST, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.TRY_WITHOUT_DEADLINE, HOST, ANSWERED),
                PlantedBugSearch.of(PlantedBug.LOSS_UNTOLD, HOST, LOSS_IS_TOLD, LIVENESS),
                PlantedBugSearch.of(PlantedBug.LOST_SESSION_LEFT_OPEN, HOST, LOST_SESSION_CLOSED),
                PlantedBugSearch.of(PlantedBug.SNAPSHOT_FORGETS_QUEUE, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.SNAPSHOT_FORGETS_REPLIES, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.REPLICA_SKIPS_ENTRY, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.REPLICA_APPLIES_TWICE, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.REJOIN_APPLIES_TWICE, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.DIGEST_UNVERIFIED, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.LOSS_OF_TAIL_UNTOLD, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.REPLICA_TAKES_ITS_TIME, HOST, REPLICAS),
                PlantedBugSearch.of(PlantedBug.LIFT_FORGOTTEN, HOST, TOKEN_ORDER),
                PlantedBugSearch.of(PlantedBug.EXPIRY_UNCHECKED, HOST, EXCLUSION),
                PlantedBugSearch.of(PlantedBug.RETRY_RENUMBERED, HOST, LIVENESS, NOTHING_LEFT, FIFO),
                PlantedBugSearch.of(PlantedBug.MULTI_LOCK_KEEPS_GREATER_NAMES, HOST, LIVENESS),
                PlantedBugSearch.of(PlantedBug.WORK_RENUMBERED, HOST, MERGED),
                PlantedBugSearch.of(PlantedBug.RESULTS_MIXED_UP, HOST, MERGED),
                PlantedBugSearch.of(PlantedBug.RESOURCE_UNFENCED, HOST, FENCE));
    }

    @ParameterizedTest
    @MethodSource({"table", "hosts"})
    void eachPlantedBugIsFound(PlantedBugSearch search) {
        search.runFrom(FIRST_SEEDS.getOrDefault(search.bug(), 0));
    }

    @Test
    void everyPlantedBugIsSearchedFor() {
        assertThat(Stream.of(table(), hosts()).flatMap(List::stream).map(PlantedBugSearch::bug))
                .containsAll(EnumSet.complementOf(EnumSet.copyOf(PlantedBug.ofServices())));
        assertThat(PlantedBug.values()).hasSizeGreaterThanOrEqualTo(LEAST_BUGS);
    }
}
