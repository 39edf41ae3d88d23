package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how long clients wait at a node that knows no leader. */
@Timeout(180)
@Tag("ci")
@Tag("each-java")
class WaitForLeaderTest {
    /** The number of clients that may wait at one node; further ones are told to retry at once. */
    private static final int MOST_WAITING = 10_000;

    @TempDir
    Path root;

    private Nodes nodes;
    private ServerEngine lonely;

    /** Starts one of three nodes, which cannot become the leader on its own. */
    @BeforeEach
    void start() {
        nodes = new Nodes(root, 3, 3);
        lonely = nodes.start(0);
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void theWaitEndsOnAllNodesOnceALeaderIsElected() throws Exception {
        List<CompletableFuture<Void>> settled = new ArrayList<>(List.of(lonely.settled()));
        assertThat(settled.get(0)).isNotDone();
        settled.add(nodes.start(1).settled());
        settled.add(nodes.start(2).settled());
        for (int node = 0; node < 3; node++) {
            Await.get(settled.get(node));
            ServerStatus status = nodes.get(node).status();
            assertThat(status.serves() || status.leader().isPresent()).isTrue();
        }
    }

    @Test
    void thereIsNoWaitIfTheLeaderIsKnown() {
        nodes.start(1);
        nodes.start(2);

        assertThat(nodes.get(nodes.leader()).settled()).isDone();
    }

    @Test
    void closingANodeEndsTheWait() throws Exception {
        CompletableFuture<Void> settled = lonely.settled();
        nodes.kill(0);

        assertThat(settled).isDone();
        assertThat(lonely.settled()).isDone();
    }

    @Test
    void aClientThatStopsWaitingMakesRoomForAnother() {
        List<CompletableFuture<Void>> many = new ArrayList<>();
        for (int i = 0; i < MOST_WAITING; i++) {
            many.add(lonely.settled());
        }
        assertThat(many).noneMatch(CompletableFuture::isDone);
        assertThat(lonely.settled()).isDone();
        many.get(0).complete(null);

        assertThat(lonely.settled()).isNotDone();
    }
}
