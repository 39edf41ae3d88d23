package io.locker.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LimitReachedException;
import io.locker.server.OneAtATime;
import io.locker.server.remote.TestCluster;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests nodes with a small heap: clients that keep acquiring are refused, and a node that runs out of memory exits. */
@OneAtATime
@Timeout(300)
@Tag("slow")
final class SmallHeapTest {
    private static final int AT_ONCE = 500;
    private static final int OF_ONE_SESSION = 5_000;

    /** Longer than a node with this heap waits before it counts its table again. */
    private static final Duration BETWEEN_COUNTS = Duration.ofMillis(500);

    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Await.SOON);

    private final List<Locker> lockers = new ArrayList<>();

    @AfterEach
    void closeAll() {
        lockers.forEach(Locker::close);
    }

    /** Acquires locks until the node is full. Uses several sessions, because each has a limit. */
    private List<Hold> takeAll(String url) throws Exception {
        List<Hold> holds = new ArrayList<>();
        while (true) {
            Locker locker = Locker.open(url, PATIENT);
            lockers.add(locker);
            for (int i = 0; i < OF_ONE_SESSION; i += AT_ONCE) {
                if (!take(locker, lockers.size() + "/orders/of/today/" + i, holds)) {
                    takeTheRest(locker, holds);
                    return holds;
                }
            }
        }
    }

    /** Between two counts of its table, a node refuses by an upper estimate. Only a refusal after a count is final. */
    private static void takeTheRest(Locker locker, List<Hold> holds) throws Exception {
        int before;
        do {
            before = holds.size();
            Await.letPass(BETWEEN_COUNTS);
            take(locker, "rest/of/today/" + before, holds);
        } while (holds.size() > before);
    }

    private static boolean take(Locker locker, String names, List<Hold> holds) throws Exception {
        List<CompletableFuture<Hold>> turns = IntStream.range(0, AT_ONCE)
                .mapToObj(i -> locker.lock(names + "/" + i).acquireAsync())
                .toList();
        boolean all = true;
        for (CompletableFuture<Hold> turn : turns) {
            try {
                holds.add(Await.get(turn));
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(LimitReachedException.class);
                all = false;
            }
        }
        return all;
    }

    @Test
    void excessLocksAreRefusedAndANodeWithoutMemoryExits() throws Exception {
        NodeWithHeap node = new NodeWithHeap(TestCluster.freeAddress(), "48m");
        try (TestServer server = TestServers.own(node)) {
            List<Hold> holds = takeAll(server.url());
            assertThat(holds).hasSizeBetween(10_000, 40_000);

            try (Locker other = Locker.open(server.url(), PATIENT)) {
                assertThat(isTaken(other))
                        .as("a new client's lock on the full node")
                        .isFalse();
                lockers.get(0).close();
                Await.until("there is room again", () -> isTaken(other));
            }
            assertThat(server.isAlive()).isTrue();

            server.kill();
            node.heap = "16m";
            server.launch(); // its port may open before it has read all locks
            Await.until("the node ends", () -> !server.isAlive());
            assertThat(server.directory().resolve("server.log"))
                    .content()
                    .contains("locker server: The node is out of memory and is exiting");

            node.heap = "96m";
            server.restart();
            Hold last = holds.get(holds.size() - 1);
            try (Locker other = Locker.open(server.url(), PATIENT)) {
                assertThat(other.lock(last.name().value()).tryAcquire()).isEmpty();
            }
            assertThat(last.isValid()).isTrue();
            closeAll(); // while the node runs, or each client may wait for it until its timeout
        }
    }

    private static boolean isTaken(Locker locker) {
        try {
            return locker.lock("another").tryAcquire().isPresent();
        } catch (LimitReachedException refused) {
            return false;
        }
    }
}
