package io.locker.rabbitmq;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.spi.LogBackend;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how participants handle messages in their stream that are duplicated or come from a later version. */
@Tag("ci")
final class RabbitSharedStreamTest {

    /** A timeout that is never reached, because every failure here is reported immediately. */
    private static final Duration PATIENT = Duration.ofSeconds(20);

    private static final Duration LEASE = Duration.ofSeconds(60);

    private final RabbitTestStream testStream = RabbitTestStream.shared();

    @AfterEach
    void clear() {
        testStream.close();
    }

    private void publish(byte[] message) {
        testStream.operate(channel -> channel.basicPublish("", testStream.stream(), null, message));
    }

    private static Hold take(Locker locker, String name) throws InterruptedException {
        return locker.lock(name).acquire(within(Await.SOON).lease(LEASE));
    }

    /** Returns all entries that participants have appended so far. */
    private List<String> entries(LogBackend log) {
        RecordingLogFollower recorder = new RecordingLogFollower();
        long end = log.append("locker-log 1 looks 1");
        try (LogBackend.Subscription following = log.follow(1, recorder)) {
            assertThat(following).isNotNull();
            Await.until("all is read", () -> recorder.entries().stream().anyMatch(entry -> entry.index() == end));
        }
        return recorder.texts();
    }

    @Test
    void aDuplicatedEntryIsAppliedOnce() throws Exception {
        try (Locker alice = Locker.open(testStream.uri());
                LogBackend log = testStream.open()) {
            take(alice, "orders/42").close();
            Hold hold = take(alice, "orders/42");
            FencingToken token = hold.token();
            List<String> entries = entries(log);
            assertThat(entries).anyMatch(text -> text.contains("release"));

            entries.forEach(log::append);
            entries.forEach(text -> publish(RabbitMessage.write(Kind.ENTRY, log.madeAt(), "again 1", text)));

            try (Locker newcomer = Locker.open(testStream.uri())) {
                for (Locker each : List.of(alice, newcomer)) {
                    assertThat(each.lock("orders/42").tryAcquire()).isEmpty();
                    assertThat(each.lock("orders/42").inspect().waiters()).isEmpty();
                }
                assertThat(hold.isValid()).isTrue();
                assertThat(hold.token()).isEqualTo(token);
                hold.close();
                try (Hold next = take(newcomer, "orders/42")) {
                    assertThat(next.token()).isGreaterThan(token);
                }
            }
        }
    }

    /** A later version of the message header, of the entry, and of a command. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "locker-stream 2 entry\nnew",
                "locker-stream 1 other MADE later 1\nnew",
                "locker-stream 1 entry MADE later 1\nlocker-log 2 later 1\nbeat x",
                "locker-stream 1 entry MADE later 1\nlocker-log 1 later 1\nfrobnicate x"
            })
    void aMessageOfALaterVersionStopsTheClientWithAnError(String later) throws Exception {
        LockerOptions options = LockerOptions.defaults().withRequestTimeout(PATIENT);
        try (Locker locker = Locker.open(testStream.uri(), options);
                LogBackend log = testStream.open()) {
            Hold hold = take(locker, "held");

            publish(later.replace("MADE", Long.toString(log.madeAt())).getBytes(StandardCharsets.UTF_8));

            assertThat(Await.get(hold.lost())).isNotNull();
            refuses(locker);
            try (Locker newcomer = Locker.open(testStream.uri(), options)) {
                refuses(newcomer);
            }
        }
    }

    @Test
    void aSnapshotOfALaterVersionStopsANewcomerWithAnError() throws Exception {
        try (Locker alice = Locker.open(testStream.uri());
                LogBackend log = testStream.open()) {
            take(alice, "a").close();
            long index = log.append("locker-log 1 looks 1");
            log.save(new LogBackend.Snapshot(index, "locker-snapshot 2 0 0 0\nnew"));

            try (Locker newcomer = Locker.open(testStream.uri())) {
                refuses(newcomer);
            }
        }
    }

    private static void refuses(Locker locker) {
        assertThatThrownBy(() -> take(locker, "another").close())
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("has stopped following the log")
                .hasMessageMatching(".*(version of Locker|in this version).*");
    }
}
