package io.locker.server.raft;

import static org.junit.jupiter.api.Assumptions.abort;

import io.locker.server.log.LogStatus;
import io.locker.server.raft.node.RaftSettings;
import io.locker.testkit.Await;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServers;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests two nodes, as remain of three after a crash. Each node's address leads to a proxy in front of it. */
@Timeout(180)
@Tag("ci")
final class StallingPeersTest {
    private static final String PROXY_HOST = "127.0.0.2";
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(200);

    private final List<FaultProxy> proxies = new ArrayList<>();
    private final List<RaftReplicatedLog> logs = new ArrayList<>();

    @BeforeEach
    void start(@TempDir Path root) {
        List<String> members = List.of(startProxy(), startProxy());
        for (String member : members) {
            Path directory = root.resolve("node-" + logs.size());
            RaftSettings settings = TestLogs.settings(directory, member, "127.0.0.1", members, ELECTION_TIMEOUT);
            logs.add(TestLogs.open(settings, new IdleStateMachine()));
        }
        Await.until(Await.EVENTUALLY, "a node leads", () -> leadership().isPresent());
    }

    private String startProxy() {
        int port = TestServers.freePort();
        try {
            proxies.add(new FaultProxy(new InetSocketAddress(PROXY_HOST, port), port));
        } catch (UncheckedIOException e) {
            abort("This machine has no second loopback address.");
        }
        return PROXY_HOST + ":" + port;
    }

    @AfterEach
    void close() {
        proxies.forEach(FaultProxy::thaw);
        logs.forEach(RaftReplicatedLog::close);
        proxies.forEach(FaultProxy::close);
    }

    private Optional<LogStatus.Term> leadership() {
        return logs.stream()
                .map(RaftReplicatedLog::status)
                .filter(LogStatus::leads)
                .map(LogStatus::latest)
                .findFirst();
    }

    /** Stalls the network for twice the election timeout, and returns whether the leader has remained in office. */
    private boolean leaderOutlastsAStall() {
        Optional<LogStatus.Term> before = leadership();
        proxies.forEach(FaultProxy::freeze);
        Await.letPass(ELECTION_TIMEOUT.multipliedBy(2));
        proxies.forEach(FaultProxy::thaw);
        Await.letPass(ELECTION_TIMEOUT.dividedBy(2));
        return before.isPresent() && before.equals(leadership());
    }

    @Test
    void nodesReplaceConnectionsThatHaveGoneSilent() {
        Optional<LogStatus.Term> before = leadership();
        proxies.forEach(FaultProxy::freezeWhatIsThere);

        Await.until("a node leads in a later term", () -> {
            Optional<LogStatus.Term> now = leadership();
            return now.isPresent() && !now.equals(before);
        });
    }

    @Test
    void recurringStallsDoNotDeposeEveryLeader() {
        Await.until(
                Await.EVENTUALLY,
                "a leader outlasts three stalls",
                () -> IntStream.range(0, 3).allMatch(stall -> leaderOutlastsAStall()));

        proxies.forEach(FaultProxy::freeze);

        Await.until(
                "the leader steps down without a majority", () -> leadership().isEmpty());
    }
}
