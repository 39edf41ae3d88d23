package io.locker.rabbitmq;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.rabbitmq.client.Channel;
import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.rabbitmq.RabbitMessage.Kind;
import io.locker.spi.LogBackend;
import io.locker.spi.LogBackend.Snapshot;
import io.locker.testkit.Await;
import io.locker.testkit.RecordingLogFollower;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a log whose oldest messages RabbitMQ has dropped. */
@Tag("ci")
final class RabbitRetentionTest {
    private static final int LENGTH = 200_000;
    private static final int MORE_THAN_IT_KEEPS = 800;
    private static final int TWO_FILES = 60;

    private final RabbitTestStream testStream = RabbitTestStream.shared();

    @AfterEach
    void clear() {
        testStream.close();
    }

    private LogBackend open() {
        return RabbitTestStream.open(testStream.uri() + "&maxBytes=" + RabbitAddress.LEAST_BYTES, Await.SOON);
    }

    private void fill(long made) {
        byte[] entry = RabbitMessage.write(Kind.ENTRY, made, "filler 1", "x".repeat(LENGTH));
        testStream.operate(channel -> fill(channel, entry, MORE_THAN_IT_KEEPS));
    }

    private void fill(Channel channel, byte[] entry, int times) throws IOException {
        channel.confirmSelect();
        try {
            for (int i = 0; i < times; i++) {
                channel.basicPublish("", testStream.stream(), null, entry);
                if (i % 50 == 49) {
                    channel.waitForConfirmsOrDie(Await.EVENTUALLY.toMillis());
                }
            }
        } catch (InterruptedException | TimeoutException e) {
            throw new IOException(e);
        }
    }

    @Test
    void droppedEntriesAreReportedAndASnapshotReplacesThem() {
        try (LogBackend log = open()) {
            long made = log.madeAt();
            log.append("first");
            fill(made);
            long last = log.append("last");

            RecordingLogFollower late = new RecordingLogFollower();
            log.follow(1, late);
            late.awaitEnd();
            assertThat(late.ends().get(0))
                    .hasMessageStartingWith("The stream no longer has this entry. index=1 first=");
            assertThat(late.entries()).isEmpty();
            assertThatThrownBy(log::newest)
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("The stream has dropped entries that no snapshot covers;");

            try (Locker newcomer = Locker.open(testStream.uri())) {
                Await.until("the newcomer is told what is forgotten", () -> isToldWhatIsForgotten(newcomer));
            }

            log.save(new Snapshot(last, "state"));

            try (LogBackend newcomer = open()) {
                assertThat(newcomer.madeAt()).isEqualTo(made);
                assertThat(newcomer.newest()).contains(new Snapshot(last, "state"));
            }
        }
    }

    /** Another program's messages push the entries out, and cause no snapshot. */
    @Test
    @Tag("slow")
    void aTruncatedStreamGrantsNothingTwiceAndTheAdvisedFixWorks() throws Exception {
        LockerOptions options =
                LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Await.EVENTUALLY);
        open().close();
        FencingToken last;
        try (Locker running = Locker.open(testStream.uri(), options);
                Hold held = running.lock("a").acquire()) {
            last = held.token();
            for (int i = 0; i < MORE_THAN_IT_KEEPS; i += 100) {
                testStream.operate(channel -> fill(channel, new byte[LENGTH], 100));
                try (Hold other = running.lock("b" + i).acquire(within(Await.EVENTUALLY))) {
                    last = other.token();
                }
            }

            try (Locker newcomer = Locker.open(testStream.uri(), options)) {
                assertThatThrownBy(() -> newcomer.lock("a").tryAcquire())
                        .hasMessageContaining(RabbitErrors.AFTER_RETENTION);
            }
            assertThat(held.isValid()).isTrue();
        }

        testStream.delete();

        try (Locker restarted = Locker.open(testStream.uri(), options);
                Hold next = restarted.lock("a").acquire(within(Await.SOON))) {
            assertThat(next.token()).isGreaterThan(last);
        }
    }

    /** The newcomer never gets the lock, but it may time out before it has searched the whole stream. */
    private static boolean isToldWhatIsForgotten(Locker newcomer) {
        Throwable failure = catchThrowable(() -> newcomer.lock("a").acquire(within(Duration.ofSeconds(2))));
        assertThat(failure).isInstanceOf(LockException.class);
        return failure instanceof BackendUnavailableException
                && String.valueOf(failure.getMessage())
                        .contains("The stream has dropped entries that no snapshot covers;");
    }

    @Test
    void aParticipantSavesASnapshotBeforeEntriesAreDropped() throws Exception {
        try (LogBackend log = open();
                Locker stays = Locker.open(testStream.uri())) {
            Hold held = stays.lock("held").acquire(within(Await.SOON).lease(Duration.ofMinutes(10)));
            String text = "locker-log 1 filler 1" + ("\nbeat " + "x".repeat(2_000)).repeat(LENGTH / 2_000);
            byte[] entry = RabbitMessage.write(Kind.ENTRY, log.madeAt(), "filler 1", text);
            for (int i = 0; i < MORE_THAN_IT_KEEPS; i += 100) {
                testStream.operate(channel -> fill(channel, entry, 100));
                stays.lock("other").acquire(within(Await.SOON)).close();
            }
            RecordingLogFollower late = new RecordingLogFollower();
            log.follow(1, late);
            late.awaitEnd();

            // The client reads many megabytes before it can respond.
            LockerOptions options = LockerOptions.defaults().withRequestTimeout(Await.EVENTUALLY);
            try (Locker newcomer = Locker.open(testStream.uri(), options)) {
                assertThat(newcomer.lock("held").inspect().isFree()).isFalse();
            }
            assertThat(held.isValid()).isTrue();
        }
    }

    /** RabbitMQ gives an offset to an internal record at the start of each segment. */
    @Test
    void noEntryIsMissedBetweenTwoSegments() {
        try (LogBackend log = open()) {
            RecordingLogFollower early = new RecordingLogFollower();
            RecordingLogFollower late = new RecordingLogFollower();
            long first = log.append("first");
            log.follow(first, early);
            for (int i = 0; i < TWO_FILES; i++) {
                log.append("x".repeat(LENGTH));
            }
            long last = log.append("last");
            early.await(TWO_FILES + 2);
            log.follow(first, late);
            late.await(TWO_FILES + 2);

            assertThat(last).as("there are numbers that no entry has").isGreaterThan(first + TWO_FILES + 1);
            assertThat(early.entries()).isEqualTo(late.entries());
            assertThat(early.ends()).isEmpty();
            assertThat(late.ends()).isEmpty();
        }
    }

    @Test
    void aSnapshotTooLargeForTheStreamIsRefused() {
        try (LogBackend log = open()) {
            long index = log.append("first");

            assertThatThrownBy(() -> log.save(new Snapshot(index, "x".repeat(40_000_000))))
                    .isInstanceOf(BackendUnavailableException.class)
                    .hasMessageStartingWith("The snapshot is too large for this stream");
        }
    }
}
