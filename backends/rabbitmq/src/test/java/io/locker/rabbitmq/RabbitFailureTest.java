package io.locker.rabbitmq;

import static io.locker.api.AcquireOptions.within;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.spi.LogBackend;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests broker failures: the error messages, and what they claim about the outcome. */
@Tag("ci")
final class RabbitFailureTest {
    private static final Duration SHORT = Duration.ofSeconds(1);

    /** The interval after which RabbitMQ's client would reconnect in these tests. */
    private static final Duration RECOVERY = Duration.ofMillis(500);

    private static @Nullable TestServer server;

    private final RabbitTestStream testStream = RabbitTestStream.on(server());

    private static TestServer server() {
        TestServer running = server;
        if (running == null) {
            running = TestServers.own(RabbitLaunchConfig.PLAIN);
            server = running;
        }
        return running;
    }

    @AfterEach
    void clear() {
        server().restart();
        testStream.close();
    }

    @AfterAll
    static void endServer() {
        server().close();
    }

    private static void timed(Duration atMost, String what, Runnable act) {
        long start = System.nanoTime();
        act.run();
        Await.inTime(start, atMost, what);
    }

    private String at(int port) {
        return "rabbitmq://guest:guest@127.0.0.1:" + port + "/?stream=" + testStream.stream();
    }

    @Test
    void anUnreachableBrokerIsReportedAtOnce() throws IOException {
        int nobody = TestServers.freePort();

        timed(
                Duration.ofSeconds(5),
                "to be told",
                () -> assertThatThrownBy(() -> RabbitTestStream.open(at(nobody), Duration.ofSeconds(20)))
                        .isInstanceOf(BackendUnavailableException.class)
                        .hasMessageStartingWith("RabbitMQ cannot be reached. nodes=[127.0.0.1:" + nobody + "]")
                        .hasMessageContaining("Connection refused"));
    }

    @Test
    void aServerThatIsNotRabbitMqIsReported() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread answers = new Thread(() -> {
                try (Socket client = other.accept()) {
                    client.getOutputStream().write("HTTP/1.1 400 Bad\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    assertThat(client.getInputStream().readAllBytes()).isNotEmpty();
                } catch (IOException e) {
                    // The client has left.
                }
            });
            answers.start();

            assertThatThrownBy(() -> RabbitTestStream.open(at(other.getLocalPort()), SHORT))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("RabbitMQ cannot be reached.");
        }
    }

    @Test
    void aWrongPasswordIsReportedAndNotPrinted() {
        String uri = "rabbitmq://guest:open-sesame@127.0.0.1:" + server().port() + "/";

        assertThatThrownBy(() -> RabbitTestStream.open(uri, Duration.ofSeconds(5)))
                .is(REFUSED_LOGIN)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith(
                        "Authentication with RabbitMQ failed; check the user name and password. user=guest")
                .satisfies(e -> assertThat(e.toString() + e.getCause()).doesNotContain("open-sesame"));
    }

    @Test
    void anUnknownVirtualHostIsReported() {
        String uri = "rabbitmq://guest:guest@127.0.0.1:" + server().port() + "/nowhere";

        assertThatThrownBy(() -> RabbitTestStream.open(uri, Duration.ofSeconds(5)))
                .isNot(REFUSED_LOGIN)
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageStartingWith(
                        "RabbitMQ has no such virtual host, or this user may not use it. vhost=nowhere");
    }

    @Test
    void aBrokerThatDoesNotRespondLeavesTheOutcomeUnknown() {
        testStream.open().close(); // creating the stream may take longer than the short timeout below
        try (LogBackend log = RabbitTestStream.open(testStream.uri(), SHORT)) {
            log.append("a");
            server().freeze();

            Duration atMost = SHORT.multipliedBy(3);
            timed(
                    atMost,
                    "an append that is given up",
                    () -> assertThatThrownBy(() -> log.append("b"))
                            .isInstanceOf(OutcomeUnknownException.class)
                            .hasMessageStartingWith("RabbitMQ did not respond in time."));
            timed(
                    atMost,
                    "an opening that is given up",
                    () -> assertThatThrownBy(() -> RabbitTestStream.open(testStream.uri(), SHORT))
                            .isInstanceOf(BackendUnavailableException.class)
                            .hasMessageStartingWith("RabbitMQ cannot be reached."));
            Snapshot large = new Snapshot(1, "x".repeat(20_000_000));
            timed(
                    atMost,
                    "a save that is given up",
                    () -> assertThatThrownBy(() -> log.save(large))
                            .isInstanceOfAny(OutcomeUnknownException.class, BackendUnavailableException.class));
            server().thaw();

            Await.until("the log is there again", () -> works(log));
        }
    }

    private static boolean canInspect(Locker locker) {
        try {
            return !locker.lock("orders/42").inspect().isFree();
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            return false;
        }
    }

    private static boolean works(LogBackend log) {
        try {
            return log.append("again") > 0;
        } catch (BackendUnavailableException | OutcomeUnknownException e) {
            return false;
        }
    }

    /**
     * A broker creates its stream coordinator with its first stream, and saves the coordinator's name about half a
     * second later. If it is killed before that, it never serves the stream again. An orderly restart saves the name.
     */
    private void saveStreamCoordinator() {
        try (LogBackend log = testStream.open()) {
            log.append("first");
            server().terminate();
            server().restart();
            Await.until("the log is there after an orderly restart", () -> works(log));
        }
        testStream.delete();
    }

    @Test
    @Tag("slow")
    void nothingThatWasAppendedIsLostWhenTheBrokerIsKilled() {
        saveStreamCoordinator();
        try (LogBackend log = testStream.open()) {
            RecordingLogFollower before = new RecordingLogFollower();
            long made = log.madeAt();
            long first = log.append("0");
            log.follow(first, before);
            for (int i = 1; i < 500; i++) {
                log.append(Integer.toString(i));
            }
            before.await(500);
            log.save(new Snapshot(first, "state"));

            server().kill();
            before.awaitEnd();
            assertThatThrownBy(() -> log.append("lost")).isInstanceOf(BackendUnavailableException.class);
            server().restart();
            Await.until("the log is there again", () -> works(log));
            RecordingLogFollower after = new RecordingLogFollower();
            log.follow(first, after);
            after.await(501);

            assertThat(after.entries().subList(0, 500)).isEqualTo(before.entries());
            assertThat(log.madeAt()).isEqualTo(made);
            assertThat(log.newest()).contains(new Snapshot(first, "state"));
        }
    }

    @Test
    @Tag("slow")
    void aHoldOutlivesTheRestartOfTheBroker() throws Exception {
        saveStreamCoordinator();
        try (Locker alice = Locker.open(testStream.uri());
                Locker bob = Locker.open(testStream.uri())) {
            Hold hold = alice.lock("orders/42").acquire(within(Await.SOON).lease(Duration.ofMinutes(10)));
            CompletableFuture<Hold> turn = bob.lock("orders/42")
                    .acquireAsync(within(Duration.ofMinutes(10)).lease(Duration.ofMinutes(10)));
            Await.until(
                    "bob waits",
                    () -> alice.lock("orders/42").inspect().waiters().size() == 1);

            server().kill();
            server().restart();

            Await.until("alice is back", () -> canInspect(alice));
            assertThat(hold.isValid()).isTrue();
            assertThat(hold.release()).isEqualTo(Release.RELEASED);
            try (Hold next = Await.get(turn)) {
                assertThat(next.token()).isGreaterThan(hold.token());
            }
        }
    }

    @Test
    void aConnectionCutAfterSendingLeavesTheOutcomeUnknown() throws Exception {
        try (FaultProxy proxy = new FaultProxy(server().port());
                LogBackend log = RabbitTestStream.open(at(proxy.port()), Duration.ofSeconds(20))) {
            RecordingLogFollower recorder = new RecordingLogFollower();
            long first = log.append("a");
            log.follow(first, recorder);
            recorder.await(1);
            proxy.silence();
            CompletableFuture<Long> append = CompletableFuture.supplyAsync(() -> log.append("b"));
            Await.until("the entry is in the stream", () -> texts(first).contains("b"));

            proxy.cut();

            assertThatThrownBy(() -> Await.get(append)).cause().isInstanceOf(OutcomeUnknownException.class);
            recorder.awaitEnd();
            assertThat(log.append("c")).isGreaterThan(first + 1);
            assertThat(texts(first)).containsExactly("a", "b", "c");
        }
    }

    private List<String> texts(long first) {
        try (LogBackend log = testStream.open()) {
            RecordingLogFollower recorder = new RecordingLogFollower();
            long end = log.append("end");
            log.follow(first, recorder);
            Await.until("all is read", () -> recorder.entries().stream().anyMatch(entry -> entry.index() == end));
            return recorder.texts().stream().filter(text -> !text.equals("end")).toList();
        }
    }

    @Test
    void manyShortSubscriptionsDoNotDisturbALaterOne() {
        try (LogBackend log = RabbitTestStream.open(testStream.uri(), Duration.ofSeconds(30))) {
            long first = log.append("0");
            RecordingLogFollower stays = new RecordingLogFollower();
            for (int i = 1; i <= 50; i++) {
                RecordingLogFollower recorder = new RecordingLogFollower();
                LogBackend.Subscription subscription = log.follow(first, recorder);
                recorder.await(1);
                subscription.close();
                log.append(Integer.toString(i));
            }

            log.follow(first, stays);
            stays.await(51);
        }
    }

    @Test
    void anInterruptedAppendSucceedsAndKeepsTheInterrupt() {
        try (LogBackend log = testStream.open()) {
            Thread.currentThread().interrupt();

            long index = log.append("a");

            assertThat(Thread.interrupted()).isTrue();
            assertThat(index).isPositive();
        }
    }

    @Test
    void aRecreatedStreamIsADifferentLog() {
        try (LogBackend log = testStream.open()) {
            long made = log.madeAt();
            RecordingLogFollower recorder = new RecordingLogFollower();
            long first = log.append("a");
            log.follow(first, recorder);
            recorder.await(1);

            testStream.delete();

            recorder.awaitEnd();
            assertThat(recorder.ends().get(0)).hasMessageContaining("the stream was deleted");
            assertThat(log.madeAt()).isGreaterThan(made);
            assertThat(log.newest()).isEmpty();
            testStream.operate(channel -> channel.basicPublish(
                    "",
                    testStream.stream(),
                    null,
                    ("locker-stream 1 entry " + made + " late 1\nof the old log").getBytes(StandardCharsets.UTF_8)));
            assertThat(texts(1)).isEmpty();
        }
    }

    @Test
    void deletingTheStreamEndsAHoldAndTheNextTokenIsGreater() throws Exception {
        try (Locker alice = Locker.open(testStream.uri());
                Locker bob = Locker.open(testStream.uri())) {
            Hold hold = alice.lock("orders/42").acquire(within(Await.SOON).lease(Duration.ofSeconds(60)));
            long token = hold.token().value();

            testStream.delete();

            assertThat(Await.get(hold.lost())).isNotNull();
            try (Hold next = bob.lock("orders/42").acquire(within(Await.SOON))) {
                assertThat(next.token().value()).isGreaterThan(token);
            }
        }
    }

    /** RabbitMQ's client would recover it silently, and followers would not learn that they may have missed entries. */
    @Test
    void aLostConnectionIsReportedAndOnlyLockerReconnects() throws Exception {
        try (FaultProxy proxy = new FaultProxy(server().port());
                LogBackend log = RabbitTestStream.open(at(proxy.port()), Duration.ofSeconds(20))) {
            RecordingLogFollower recorder = new RecordingLogFollower();
            long first = log.append("a");
            log.follow(first, recorder);
            recorder.await(1);
            assertThat(proxy.connections()).isEqualTo(1);

            proxy.cut();

            recorder.awaitEnd();
            Await.always(RECOVERY, "nobody connects unasked", () -> proxy.connections() == 1);
            long second = log.append("b");
            assertThat(proxy.connections()).isEqualTo(2);
            assertThat(recorder.texts()).as("the end was told").containsExactly("a");
            RecordingLogFollower anew = new RecordingLogFollower();
            log.follow(first, anew);
            anew.await(2);
            assertThat(anew.entries().get(1).index()).isEqualTo(second);
        }
    }

    @Test
    void aHoldOutlivesALostConnection() throws Exception {
        try (FaultProxy proxy = new FaultProxy(server().port());
                Locker alice = Locker.open(at(proxy.port()));
                Locker bob = Locker.open(testStream.uri())) {
            Hold hold = alice.lock("orders/42").acquire(within(Await.SOON).lease(Duration.ofSeconds(60)));

            proxy.cut();

            Await.until("alice is back", () -> canInspect(alice));
            assertThat(hold.isValid()).isTrue();
            assertThat(hold.release()).isEqualTo(Release.RELEASED);
            try (Hold next = bob.lock("orders/42").acquire(within(Await.SOON))) {
                assertThat(next.token()).isGreaterThan(hold.token());
            }
        }
    }
}
