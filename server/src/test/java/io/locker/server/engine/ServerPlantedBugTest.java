package io.locker.server.engine;

import static io.locker.server.engine.SimulatedServerKind.SERVER;
import static io.locker.testsupport.sim.world.CheckedProperty.EXCLUSION;
import static io.locker.testsupport.sim.world.CheckedProperty.FENCE;
import static io.locker.testsupport.sim.world.CheckedProperty.FIFO;
import static io.locker.testsupport.sim.world.CheckedProperty.LIVENESS;
import static io.locker.testsupport.sim.world.CheckedProperty.LOSS_IS_TOLD;
import static io.locker.testsupport.sim.world.CheckedProperty.LOST_SESSION_CLOSED;
import static io.locker.testsupport.sim.world.CheckedProperty.MERGED;
import static io.locker.testsupport.sim.world.CheckedProperty.NOTHING_LEFT;
import static io.locker.testsupport.sim.world.CheckedProperty.REPLICAS;
import static io.locker.testsupport.sim.world.CheckedProperty.TICKETS;
import static io.locker.testsupport.sim.world.CheckedProperty.TOKEN_ORDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.sim.PlantedBugSearch;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.PlantedBug;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that every bug planted around the server's nodes, or in its clients, is found within a few seeds. */
@Tag("ci")
@Tag("alone")
@Execution(ExecutionMode.CONCURRENT)
final class ServerPlantedBugTest {

    private static PlantedBugSearch search(PlantedBug bug, CheckedProperty first, CheckedProperty... others) {
        return PlantedBugSearch.of(bug, SERVER, first, others);
    }

    static List<PlantedBugSearch> searches() {
        return List.of(
                search(PlantedBug.NO_WAKES_AND_NO_POLL, LIVENESS),
                search(PlantedBug.LIVING_BURIED, EXCLUSION),
                search(PlantedBug.DEAD_NEVER_BURIED, LIVENESS, NOTHING_LEFT),
                search(PlantedBug.NO_DEADLINE, EXCLUSION, TOKEN_ORDER),
                search(PlantedBug.LOSS_UNTOLD, LOSS_IS_TOLD, LIVENESS),
                search(PlantedBug.LOST_SESSION_LEFT_OPEN, LOST_SESSION_CLOSED),
                search(PlantedBug.SNAPSHOT_FORGETS_QUEUE, REPLICAS),
                search(PlantedBug.SNAPSHOT_FORGETS_REPLIES, REPLICAS),
                search(PlantedBug.REPLICA_SKIPS_ENTRY, REPLICAS),
                search(PlantedBug.REPLICA_APPLIES_TWICE, REPLICAS),
                search(PlantedBug.REPLICA_TAKES_ITS_TIME, REPLICAS),
                search(PlantedBug.LIFT_FORGOTTEN, TOKEN_ORDER),
                search(PlantedBug.EXPIRY_UNCHECKED, EXCLUSION, NOTHING_LEFT, LOSS_IS_TOLD),
                search(PlantedBug.RETRY_RENUMBERED, LIVENESS, NOTHING_LEFT, FIFO, TICKETS),
                search(PlantedBug.EXPIRY_BEGINS_ANEW, LIVENESS, NOTHING_LEFT),
                search(PlantedBug.BEAT_ACKNOWLEDGED_ALONE, EXCLUSION),
                search(PlantedBug.RESUME_FORGETS_GRANTS, LIVENESS, NOTHING_LEFT),
                search(PlantedBug.TOLD_ON_THE_OLD_LINE, LIVENESS),
                search(PlantedBug.LATE_LINE_TAKES_SESSION, LIVENESS),
                search(PlantedBug.LINE_END_FORGETS_CALLS, LIVENESS, NOTHING_LEFT),
                search(PlantedBug.ACCEPTED_RELEASE_FORGOTTEN, LIVENESS, NOTHING_LEFT),
                search(PlantedBug.RELEASE_ACCEPTED_BLINDLY, LOSS_IS_TOLD),
                search(PlantedBug.TOGETHER_APART, EXCLUSION),
                search(PlantedBug.DEADLOCK_UNNOTICED, LIVENESS),
                search(PlantedBug.WORK_RENUMBERED, MERGED),
                search(PlantedBug.RESULTS_MIXED_UP, MERGED),
                search(PlantedBug.RESOURCE_UNFENCED, FENCE));
    }

    @ParameterizedTest
    @MethodSource("searches")
    void aPlantedBugIsFound(PlantedBugSearch search) {
        search.run();
    }

    @Test
    void everyBugSpecificToServicesIsSearchedFor() {
        assertThat(searches()).extracting(PlantedBugSearch::bug).containsAll(PlantedBug.ofServices());
    }
}
