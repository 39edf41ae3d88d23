package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the behaviour of nodes without clients. */
@Timeout(120)
@Tag("ci")
final class IdleNodeTest {
    @TempDir
    Path root;

    @Test
    void closingANodeBeforeItIsReadyFailsItsReadyFuture() {
        try (Nodes nodes = new Nodes(root, 3, 3)) {
            CompletableFuture<Void> ready = nodes.start(0).leaderFound();
            nodes.stop(0);

            assertThat(ready).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("closed");
        }
    }

    /** SOFAJRaft has a timer for each purpose that, once used, polls the clock a thousand times a second. */
    @Test
    void noTimerTicksAfterAQuorumCheck() {
        try (Nodes nodes = Nodes.started(root, 3)) {
            Await.until("a majority confirms the leader", () -> {
                CompletableFuture<Boolean> leads = new CompletableFuture<>();
                nodes.log(nodes.leader()).confirmLeadership(leads::complete);
                Await.until("the question is answered", leads::isDone);
                return leads.join();
            });

            List<String> threads = Thread.getAllStackTraces().keySet().stream()
                    .map(Thread::getName)
                    .toList();
            assertThat(threads).anyMatch(name -> name.startsWith("JRaft-FSMCaller"));
            assertThat(threads).noneMatch(name -> name.startsWith("read-index.timeout"));
        }
    }
}
