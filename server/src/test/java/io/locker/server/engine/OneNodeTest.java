package io.locker.server.engine;

import static io.locker.server.engine.NodeTestClient.acquire;
import static io.locker.server.engine.NodeTestClient.release;
import static io.locker.server.engine.NodeTestClient.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.server.log.LogException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
class OneNodeTest {
    private static final long LONG = 60_000;

    @TempDir
    Path root;

    private Nodes nodes;

    @BeforeEach
    void start() {
        nodes = Nodes.started(root, 1);
        nodes.leader();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private NodeTestClient line() {
        return new NodeTestClient(nodes.get(nodes.leader()));
    }

    /** A claim queues behind a short hold, unless it came so late that the hold may have ended. */
    private static void assertQueued(Reply reply, long holdAskedAt, Duration holdLasts) {
        if (reply instanceof Reply.Granted) {
            Await.withinLease(holdAskedAt, holdLasts, "from a short hold to the next claim");
        }
        assertThat(reply).isInstanceOf(Reply.Queued.class);
    }

    @Nested
    class Serving {
        @Test
        void isReadyWithinTwoSecondsOfItsStart() {
            nodes.stop(0);
            long began = System.nanoTime();
            nodes.start(0).leaderFound().join();
            Await.inTime(began, Duration.ofSeconds(2), "from the start to serving");
            assertThat(nodes.serving()).isPresent();
        }

        @Test
        void grantsALockToOneClientAndThenToTheNext() {
            NodeTestClient one = line();
            NodeTestClient two = line();
            one.open("one", LONG);
            two.open("two", LONG);
            Reply first = one.execute(acquire("one", 1, "a"));
            assertThat(two.execute(acquire("two", 1, "a"))).isInstanceOf(Reply.Queued.class);
            Await.until("the holder is told", () -> one.events().stream().anyMatch(Event.Contended.class::isInstance));
            assertThat(one.execute(release("one", 2, 1))).isEqualTo(Reply.RELEASED);
            Await.until("the next is granted", () -> !two.events().isEmpty());
            Event.Granted granted = (Event.Granted) two.events().get(0);
            assertThat(granted.grant().token()).isGreaterThan(token(first));
            assertThat(one.events()).noneMatch(Event.Granted.class::isInstance);
        }

        @Test
        void executesARepeatedRequestOnlyOnce() {
            NodeTestClient line = line();
            line.open("s", LONG);
            Reply first = line.execute(acquire("s", 1, "a"));
            assertThat(line.execute(acquire("s", 1, "a"))).isEqualTo(first);
        }

        @Test
        void showsALockAndTheNamesInUse() {
            NodeTestClient line = line();
            line.open("s", LONG);
            line.execute(acquire("s", 1, "b"));
            line.execute(acquire("s", 2, "a"));
            ServiceMessage.LockInspected inspected =
                    (ServiceMessage.LockInspected) line.call(id -> new ServiceCall.InspectLock(id, new LockName("a")));
            assertThat(inspected.document()).contains("hold s/2");
            ServiceMessage.NamesListed listed =
                    (ServiceMessage.NamesListed) line.call(id -> new ServiceCall.ListNames(id, "", "", 1));
            assertThat(listed.names()).containsExactly(new LockName("a"));
        }

        @Test
        void answersEachOfManyConcurrentCallsOnce() {
            NodeTestClient line = line();
            line.open("s", LONG);
            List<Long> ids = new ArrayList<>();
            for (int i = 1; i <= 3_000; i++) {
                ids.add(line.begin(acquire("s", i, "lock-" + i)));
            }
            ids.forEach(id -> assertThat(line.await(id)).isInstanceOf(ServiceMessage.CommandExecuted.class));
        }
    }

    @Nested
    class Sessions {
        @Test
        void aSessionResumesOnANewConnectionWithItsClaimStates() {
            NodeTestClient first = line();
            first.open("s", LONG);
            long token = token(first.execute(acquire("s", 1, "a")));
            first.close();
            ServiceMessage.SessionResumed resumed = line().resume("s");
            assertThat(resumed.alive()).isTrue();
            assertThat(resumed.standings()).hasSize(1);
            assertThat(token(resumed.standings().get(0).reply())).isEqualTo(token);
        }

        @Test
        void eventsGoOnlyToTheNewestConnection() {
            NodeTestClient old = line();
            NodeTestClient fresh = line();
            NodeTestClient other = line();
            old.open("s", LONG);
            other.open("o", LONG);
            other.execute(acquire("o", 1, "a"));
            old.execute(acquire("s", 1, "a"));
            fresh.resume("s");
            other.execute(release("o", 2, 1));
            Await.until("the new line is told", () -> !fresh.events().isEmpty());
            assertThat(old.events()).isEmpty();
        }

        @Test
        void aSessionExpiresAfterASilentLease() {
            NodeTestClient dead = line();
            NodeTestClient next = line();
            next.open("next", LONG);
            long opened = System.nanoTime();
            dead.begin(new Command.OpenSession("dead", "tests", 400_000));
            dead.begin(acquire("dead", 1, "a"));
            assertQueued(next.execute(acquire("next", 1, "a")), opened, Duration.ofMillis(400));
            Await.until("the next holds", () -> next.events().stream().anyMatch(Event.Granted.class::isInstance));
            Await.until("the silent one is told", () -> dead.events().contains(new Event.SessionEnded("dead", true)));
            assertThat(dead.execute(new Command.Heartbeat("dead"))).isEqualTo(Reply.UNKNOWN);
        }

        @Test
        void heartbeatsKeepASessionAliveWithoutLogEntries() {
            NodeTestClient line = line();
            Duration lease = Duration.ofSeconds(2);
            long sent = System.nanoTime();
            line.open("s", lease.toMillis());
            // The log counts an entry after its response is sent, but before it confirms a heartbeat.
            line.execute(new Command.Heartbeat("s"));
            long before = nodes.get(0).status().log().applied();
            for (int i = 0; i < 20; i++) {
                Await.letPass(Duration.ofMillis(150));
                long previous = sent;
                sent = System.nanoTime();
                Reply reply = line.execute(new Command.Heartbeat("s"));
                Await.withinLease(previous, lease, "from one heartbeat to the answer to the next");
                assertThat(reply).isEqualTo(Reply.DONE);
            }
            long after = nodes.get(0).status().log().applied();
            Await.withinLease(sent, lease, "from the last heartbeat to a look at the log");
            assertThat(after).isEqualTo(before);
        }
    }

    @Nested
    class Time {
        @Test
        void aReleasedHoldEndsAfterItsMinimumTime() {
            NodeTestClient line = line();
            line.open("s", LONG);
            long asked = System.nanoTime();
            line.begin(acquire("s", 1, "a"));
            line.begin(new Command.Release(
                    new Command.RequestId("s", 2, 0), new io.locker.statemachine.ClaimId("s", 1), 300_000));
            assertQueued(line.execute(acquire("s", 3, "a")), asked, Duration.ofMillis(300));
            Await.until("the claim is granted", () -> line.events().stream().anyMatch(Event.Granted.class::isInstance));
        }
    }

    @Nested
    class Bounds {
        @Test
        void anInternalCommandFromAClientIsRefused() {
            ServiceMessage.Response answer =
                    line().call(id -> new ServiceCall.ExecuteCommand(id, new Command.NewTerm(99)));
            assertThat(((ServiceMessage.Failed) answer).why()).isInstanceOf(NotPermittedException.class);
        }

        @Test
        void callsAboveTheConnectionLimitAreRefused() {
            nodes.stop(0);
            ServerLimits usual = ServerLimits.defaults();
            ServerLimits.ConnectionLimits of = usual.ofConnection();
            nodes.limit(new ServerLimits(
                    new ServerLimits.ConnectionLimits(10, of.unsentBytes(), of.unsentWords(), of.names()),
                    usual.ofEntry(),
                    usual.calls(),
                    usual.snapshotBytes(),
                    usual.tableBytes()));
            nodes.start(0);
            NodeTestClient line = line();
            line.open("s", LONG);
            List<Long> ids = new ArrayList<>();
            for (int i = 1; i <= 2_000; i++) {
                ids.add(line.begin(acquire("s", i, "a" + i)));
            }
            assertThat(ids.stream().map(line::await))
                    .anyMatch(ServiceMessage.CommandExecuted.class::isInstance)
                    .anyMatch(answer -> answer instanceof ServiceMessage.Failed failed
                            && failed.why() instanceof LimitReachedException);
        }

        @Test
        void aClientThatDoesNotReadIsDisconnected() {
            NodeTestClient line = line();
            line.open("s", LONG);
            line.clog(1L << 40);
            line.begin(acquire("s", 1, "a"));
            Await.until("the line is ended", line::isEnded);
        }
    }

    @Nested
    class Disk {
        @Test
        void keepsGrantsAndTokensThroughARestart() {
            NodeTestClient before = line();
            before.open("s", LONG);
            long token = token(before.execute(acquire("s", 1, "a")));
            nodes.kill(0);
            nodes.start(0);
            NodeTestClient after = line();
            ServiceMessage.SessionResumed resumed = after.resume("s");
            assertThat(token(resumed.standings().get(0).reply())).isEqualTo(token);
            assertThat(token(after.execute(acquire("s", 2, "b")))).isGreaterThan(token);
        }

        @Test
        void restartsFromASnapshot() {
            NodeTestClient before = line();
            before.open("s", LONG);
            for (int i = 1; i <= 500; i++) {
                before.execute(acquire("s", i, "lock-" + i));
            }
            nodes.log(0).snapshot().join();
            long token = token(before.execute(acquire("s", 501, "behind")));
            long digest = digest();
            nodes.kill(0);
            nodes.start(0);
            NodeTestClient after = line();
            assertThat(after.resume("s").standings()).hasSize(501);
            assertThat(token(after.execute(acquire("s", 502, "next")))).isGreaterThan(token);
            assertThat(digest).isNotZero();
        }

        private long digest() {
            return nodes.get(0).status().table().grants();
        }

        @Test
        void takesASnapshotAfterTheConfiguredNumberOfBytes() {
            nodes.stop(0);
            nodes.limit(SimulatedNode.withSnapshotBytes(ServerLimits.defaults(), 10_000));
            nodes.start(0);
            NodeTestClient line = line();
            line.open("s", LONG);
            for (int i = 1; i <= 400; i++) {
                line.execute(acquire("s", i, "lock-" + i));
            }
            Await.until(
                    "there is a snapshot",
                    () -> Files.exists(nodes.directory(0).resolve("snapshot"))
                            && nodes.directory(0).resolve("snapshot").toFile().list().length > 0);
        }

        @Test
        void aDataDirectoryCannotBeSharedByTwoServers() {
            assertThatThrownBy(() -> nodes.start(0))
                    .isInstanceOf(LogException.class)
                    .hasMessageStartingWith("The data directory is in use by another server.");
        }

        @Test
        void aDataDirectoryOfALaterVersionIsRefused() throws Exception {
            nodes.stop(0);
            Files.writeString(nodes.directory(0).resolve("format"), "locker-data 9 " + nodes.address(0) + "\n");
            assertThatThrownBy(() -> nodes.start(0))
                    .isInstanceOf(LogException.class)
                    .hasMessageStartingWith("The data directory was written by another version of Locker.");
        }
    }
}
