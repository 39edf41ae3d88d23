package io.locker.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.storage.LogManager;
import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.TestNodes;
import io.locker.testkit.Await;
import io.locker.testsupport.server.TestServers;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A single node elects itself while it starts. SOFAJRaft's log message is the only hook at that moment. */
@Tag("ci")
@Isolated
final class SlowFirstElectionTest {
    private final NodeAddress address =
            new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
    private final CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    @Test
    void aSingleNodeStartsAlthoughItsFirstElectionTimesOut(@TempDir Path root) throws Exception {
        Thread starter = Thread.currentThread();
        Logger logger = Logger.getLogger(NodeImpl.class.getName());
        logger.setLevel(Level.INFO);
        logger.setFilter(message -> {
            if (Thread.currentThread().equals(starter) && message.getMessage().contains("grant vote self")) {
                delayLog(starter);
            }
            return true;
        });
        try (LockerServer server = TestNodes.start(TestNodes.alone(root, address))) {
            assertThat(timedOut).isDone();
            started.complete(true);
            Await.get(server.ready());
            assertThat(server.status().serves()).isTrue();
            assertThat(node().getRaftOptions().isStepDownWhenVoteTimedout()).isTrue();
        } finally {
            started.complete(true);
            logger.setFilter(null);
            logger.setLevel(null);
        }
    }

    private Node node() {
        return NodeManager.getInstance().getAllNodes().stream()
                .filter(node -> node.getNodeId().getPeerId().getPort() == address.peerPort())
                .findAny()
                .orElseThrow();
    }

    /**
     * Holds the first election at its flush of the log until the second begins, and the second until the start ends.
     */
    private void delayLog(Thread starter) {
        try {
            Field field = NodeImpl.class.getDeclaredField("logManager");
            field.setAccessible(true);
            Object log = field.get(node());
            InvocationHandler slow = (proxy, method, arguments) -> {
                if (method.getName().equals("getLastLogId") && arguments[0].equals(true)) {
                    if (Thread.currentThread().equals(starter)) {
                        Await.get(timedOut);
                    } else {
                        timedOut.complete(true);
                        Await.get(started);
                    }
                }
                return method.invoke(log, arguments);
            };
            field.set(
                    node(),
                    Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {LogManager.class}, slow));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The log of SOFAJRaft's node cannot be replaced.", e);
        }
    }
}
