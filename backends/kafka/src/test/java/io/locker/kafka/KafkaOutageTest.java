package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.Loss;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests brokers that die, topics that are deleted, and unreachable addresses. */
@Tag("ci")
@Timeout(120)
final class KafkaOutageTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private static Locker client(String address, Duration lease) {
        return Locker.open(address, LockerOptions.defaults().withLease(lease));
    }

    @Nested
    class ABroker {
        @Test
        @Tag("slow")
        void aRestartedBrokerStillHasAllHolds() throws Exception {
            try (TestServer broker = TestServers.own(KafkaLaunchConfig.PLAIN.with("broker.session.timeout.ms=2000"))) {
                KafkaTestTopic testTopic = KafkaTestTopic.on(broker, "replication=1&partitions=1");
                try (Locker one = client(testTopic.address(), LONG);
                        Locker other = client(testTopic.address(), LONG)) {
                    Hold hold = one.lock("a").acquire();

                    broker.kill();
                    broker.restart();

                    assertThat(other.lock("a").tryAcquire()).isEmpty();
                    assertThat(hold.isValid()).isTrue();
                    hold.release();
                    try (Hold next = other.lock("a").acquire()) {
                        assertThat(next.token()).isGreaterThan(hold.token());
                    }
                }
            }
        }

        /** No name server is asked for this host, which is a malformed IPv6 address. */
        @Test
        void anUnknownHostIsATransientFailure() {
            assertThatThrownBy(() -> Locker.open("kafka://[1:2]:9092/locker").close())
                    .hasMessageStartingWith("Kafka cannot be reached, because no host of the address can be resolved.")
                    .isInstanceOfSatisfying(
                            BackendUnavailableException.class,
                            failure -> assertThat(failure.mayPass()).isTrue());
        }

        @Test
        void aClosedPortIsReportedInOneSentenceWithinTheTimeout() throws Exception {
            int port = TestServers.freePort();
            long started = System.nanoTime();

            assertThatThrownBy(() -> Locker.open(
                                    "kafka://127.0.0.1:" + port + "/locker",
                                    LockerOptions.defaults().withRequestTimeout(Duration.ofSeconds(2)))
                            .close())
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("Kafka cannot be reached, or did not respond in time. servers=127.0.0.1:"
                            + port + " topic=locker timeout=2000ms");

            Await.inTime(started, Await.SOON, "it is given up before the minute that Kafka would wait");
        }
    }

    @Nested
    class ATopic {
        @Test
        void aRecreatedTopicIsADifferentLog() throws Exception {
            KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("");
            try (Locker old = client(testTopic.address(), Duration.ofSeconds(30))) {
                Hold lost = old.lock("a").acquire();

                delete(testTopic);
                try (Locker young = client(testTopic.address(), LONG);
                        Hold hold = young.lock("a").acquire()) {
                    assertThat(hold.token()).isGreaterThan(lost.token());

                    Loss loss = Await.loss(lost);

                    assertThat(lost.isValid()).isFalse();
                    if (loss.reason() == Loss.Reason.BACKEND_DOWN) {
                        throw new Await.OutOfTime("The lease ran out before the new log was seen. loss=" + loss, null);
                    }
                    assertThat(loss.reason()).isEqualTo(Loss.Reason.BROKEN);
                }
                Await.until("it has a session in the new log", () -> acquiresAfter(old, lost));
            }
        }

        @Test
        void aDeletedTopicIsRecreatedByARunningClient() throws Exception {
            KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("");
            testTopic.open().close();
            try (Locker running = client(testTopic.with("replication=1").address(), Duration.ofSeconds(6))) {
                Hold lost = running.lock("a").acquire();
                delete(testTopic);

                Await.until("the hold is lost", lost.lost()::isDone);
                Await.until("it has a session in the new log", () -> acquiresAfter(running, lost));
            }
        }

        @Test
        void oldClientsRefuseATopicRecreatedWithMorePartitions() throws Exception {
            KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("");
            try (LogBackend old = testTopic.open()) {
                delete(testTopic);
                testTopic.with("replication=1&partitions=2").open().close();

                assertThatThrownBy(old::newest)
                        .isInstanceOf(BackendUnavailableException.class)
                        .hasMessageStartingWith("The topic was re-created with a different number of partitions;");
            }
        }

        @Test
        void aRecreatedTopicIgnoresEntriesMeantForItsPredecessor() throws Exception {
            KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("");
            try (LogBackend old = testTopic.open()) {
                old.append("a");
                delete(testTopic);
                try (LogBackend young = testTopic.open();
                        RecordingLogFollower heard = RecordingLogFollower.of(young, 1)) {
                    assertThat(old.madeAt()).isNotEqualTo(young.madeAt());
                    Await.until("the old client reaches the new topic", () -> append(old, "late"));
                    young.append("b");

                    heard.await(1);
                    assertThat(heard.texts()).containsExactly("b");
                }
            }
        }

        private boolean acquiresAfter(Locker locker, Hold lost) {
            try (Hold again = locker.lock("a").acquire()) {
                assertThat(again.token()).isGreaterThan(lost.token());
                return true;
            } catch (LockException notYet) {
                return false;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }

        private boolean append(LogBackend log, String text) {
            try {
                log.append(text);
                return true;
            } catch (LockException e) {
                return false;
            }
        }

        private void delete(KafkaTestTopic testTopic) throws Exception {
            testTopic.delete(testTopic.topic(), testTopic.topic() + "-snapshots");
        }
    }
}
