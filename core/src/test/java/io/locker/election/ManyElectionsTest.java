package io.locker.election;

import static io.locker.election.ElectionScene.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.Election;
import io.locker.api.LockName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Threads, delays and log entries do not grow with the number of elections. */
@Isolated
@Timeout(180)
@Tag("ci")
class ManyElectionsTest {
    private static final int ELECTIONS = 200;

    private final ElectionScene scene = new ElectionScene();
    private final AtomicBoolean cutOff = new AtomicBoolean();
    private final Locker first = scene.client(cutOff::get);
    private final Locker second = scene.client();
    private final Set<LockName> withLeader = ConcurrentHashMap.newKeySet();

    @AfterEach
    void close() {
        cutOff.set(false);
        scene.close();
    }

    private static Stream<Election> elections(Locker client) {
        return IntStream.range(0, ELECTIONS).mapToObj(i -> client.election("many/" + i));
    }

    private void leadAndObserve() {
        List<Candidate> leaders =
                elections(first).map(election -> election.join("first")).toList();
        await(
                "all lead",
                () -> leaders.stream().allMatch(one -> one.leadership().isPresent()));
        elections(second)
                .forEach(election -> election.observe(leader -> {
                    if (leader.isPresent()) {
                        withLeader.add(election.name());
                    } else {
                        withLeader.remove(election.name());
                    }
                }));
        await("all leaders are seen", () -> withLeader.size() == ELECTIONS);
    }

    @Test
    void candidatesAndObserversHaveNoThreads() {
        int before = Thread.activeCount();
        leadAndObserve();
        elections(second).forEach(election -> election.join("second"));
        await(
                "all wait",
                () -> elections(second).allMatch(election -> election.waiting().size() == 1));

        await("few threads are left", () -> Thread.activeCount() < before + 10);
    }

    @Test
    void observersDropAllOfADeadLeadersElectionsTogether() {
        leadAndObserve();
        cutOff.set(true);
        scene.pass(ElectionScene.LEASE);

        await("a death is seen", () -> {
            scene.time.advance(Duration.ofMillis(5));
            return withLeader.size() < ELECTIONS;
        });
        long limit = scene.time.nanos() + Duration.ofSeconds(5).toNanos();
        await("no leader is shown", () -> {
            scene.time.advance(Duration.ofMillis(scene.time.nanos() - limit < 0 ? 1 : 0));
            return withLeader.isEmpty();
        });
    }

    @Test
    void candidatesThatCannotReachTheStoreLogOneWarning() {
        List<String> reasons = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("io.locker.elections");
        logger.setFilter(entry -> !reasons.add(entry.getMessage() + entry.getThrown()));
        try {
            cutOff.set(true);
            elections(first).forEach(election -> election.join("first"));

            await("a warning", () -> {
                scene.time.advance(Duration.ofMillis(5));
                return !reasons.isEmpty();
            });
            scene.pass(Duration.ofSeconds(10));

            // The session may expire before the first candidate has sent its claim.
            assertThat(reasons)
                    .singleElement()
                    .asString()
                    .contains("failed to run for election")
                    .containsAnyOf("The store is silent.", "The session ended");
        } finally {
            logger.setFilter(null);
        }
    }
}
