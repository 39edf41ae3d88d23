package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests three brokers with three replicas of each log. The second broker is the leader, and suffers the faults. */
@Timeout(120)
@Tag("slow")
final class KafkaClusterTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final KafkaLaunchConfig KIND =
            KafkaLaunchConfig.PLAIN.with("broker.session.timeout.ms=2000", "broker.heartbeat.interval.ms=300");
    private static final List<TestServer> BROKERS = new ArrayList<>();

    private static Admin admin;

    private KafkaTestTopic testTopic;

    @BeforeAll
    static void start() {
        TestServer first = TestServers.own(KIND);
        BROKERS.add(first);
        BROKERS.add(TestServers.own(KIND.joining(first, 2)));
        BROKERS.add(TestServers.own(KIND.joining(first, 3)));
        admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + first.port()));
    }

    @BeforeEach
    void makeTopics() throws Exception {
        BROKERS.forEach(TestServer::restart);
        Await.until("all brokers are there", () -> brokers() == BROKERS.size());
        testTopic = KafkaTestTopic.on(BROKERS.get(0), "partitions=1");
        Map<String, String> settings =
                new TopicConfigCheck(KafkaAddress.of(BackendUri.parse(testTopic.address()))).toMake();
        List<NewTopic> topics = List.of(testTopic.topic(), testTopic.topic() + "-snapshots").stream()
                .map(topic -> new NewTopic(topic, Map.of(0, List.of(2, 3, 1))).configs(settings))
                .toList();
        admin.createTopics(topics).all().get();
    }

    private static int brokers() {
        try {
            return admin.describeCluster().nodes().get().size();
        } catch (ExecutionException e) {
            return 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    @AfterEach
    void thaw() {
        TestServer second = BROKERS.get(1);
        if (second.isAlive()) {
            second.thaw();
        }
    }

    @AfterAll
    static void stop() {
        if (admin != null) {
            admin.close();
        }
        BROKERS.forEach(TestServer::close);
    }

    private Locker client() {
        return Locker.open(
                testTopic.address(),
                LockerOptions.defaults().withLease(Duration.ofMinutes(5)).withRequestTimeout(Duration.ofSeconds(2)));
    }

    /** Each client finds the new leader by itself, and the lock "a" stays taken meanwhile. */
    private static void awaitNewLeader(Locker holder, Locker other) {
        Await.until(
                LONG,
                "another leader serves",
                () -> succeeds(() -> assertThat(other.lock("a").tryAcquire()).isEmpty()));
        Await.until(
                LONG,
                "the holder finds that leader",
                () -> succeeds(() -> holder.lock("b").tryAcquire().ifPresent(Hold::close)));
    }

    private static boolean succeeds(Runnable call) {
        try {
            call.run();
            return true;
        } catch (LockException notYet) {
            return false;
        }
    }

    @Test
    void aHoldOutlivesTheLeaderOfItsLog() throws Exception {
        try (Locker one = client();
                Locker other = client();
                LogBackend log = testTopic.open();
                RecordingLogFollower heard = RecordingLogFollower.of(log, 1)) {
            Hold hold = one.lock("a").acquire();

            BROKERS.get(1).kill();

            awaitNewLeader(one, other);
            assertThat(hold.isValid()).isTrue();
            hold.release();
            try (Hold next = other.lock("a").acquire()) {
                assertThat(next.token().revision() - hold.token().revision())
                        .as("the count of grants was lifted to the present, in microseconds")
                        .isGreaterThan(100_000);
            }
            assertThat(heard.entries().get(heard.entries().size() - 1).epoch())
                    .isGreaterThan(heard.entries().get(0).epoch());
        }
    }

    @Test
    void aLeaderThatHangsIsReplaced() throws Exception {
        try (Locker one = client();
                Locker other = client()) {
            Hold hold = one.lock("a").acquire();

            BROKERS.get(1).freeze();
            awaitNewLeader(one, other);
            hold.release();
            Hold next = other.lock("a").acquire();
            BROKERS.get(1).thaw();

            assertThat(next.token()).isGreaterThan(hold.token());
            next.release();
            try (Hold last = one.lock("a").acquire()) {
                assertThat(last.token()).isGreaterThan(next.token());
            }
        }
    }

    @Test
    void noLockIsGrantedWhileTooFewReplicasAreInSync() throws Exception {
        try (Locker one = client();
                Locker other = client()) {
            Hold hold = one.lock("a").acquire();
            BROKERS.get(1).kill();
            BROKERS.get(2).kill();

            assertThatThrownBy(() -> other.lock("a").tryAcquire()).isInstanceOf(LockException.class);

            BROKERS.get(2).restart();
            awaitNewLeader(one, other);
            assertThat(hold.isValid()).isTrue();
            hold.release();
        }
    }
}
