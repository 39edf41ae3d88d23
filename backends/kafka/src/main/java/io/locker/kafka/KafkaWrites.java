package io.locker.kafka;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.spi.BackendUri;
import io.locker.spi.LogBackend.Subscription;
import io.locker.spi.PartitionedLog;
import io.locker.spi.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A client that writes fenced values to the log that also holds the locks. A write is ordered with the entries that
 * grant and release the lock, and is valid only if its writer holds the lock <i>at that position</i>. All readers see
 * the same entries in the same order, so they agree on each write, however late it was.
 *
 * <pre>{@code
 * try (KafkaWrites writes = KafkaWrites.open("kafka://broker/locker")) {
 *     writes.write(hold, "shipped");
 * }
 * }</pre>
 *
 * <p>A reader follows a whole partition, and receives the valid writes of its locks in order. It remembers its last
 * index, and resumes there. Writes that it has not read within the address's {@code keep} may be deleted.
 *
 * <p>Only Locker may write to the topic. This class is thread-safe.
 */
public final class KafkaWrites implements AutoCloseable {
    private final KafkaBackend backend;

    private KafkaWrites(KafkaBackend backend) {
        this.backend = backend;
    }

    /**
     * A valid write.
     *
     * @param lock the lock under which it was written
     * @param token the token of the hold
     * @param index its position in the log; greater than that of every earlier write
     * @param text the text that was written
     */
    public record Write(LockName lock, FencingToken token, long index, String text) {}

    /** A callback that receives valid writes. */
    public interface Reader {

        /**
         * Receives the next write. Called by one thread at a time; slow work holds up this reader only.
         *
         * @param write the valid write
         */
        void write(Write write);

        /**
         * Reports that the subscription has ended. To continue, subscribe again after the last write received.
         *
         * @param why what happened
         */
        void ended(BackendUnavailableException why);
    }

    /** A subscription to the writes of one partition. */
    public interface Reading extends AutoCloseable {

        /**
         * Ends the subscription. The reader is not called after this method returns, unless the reader itself is the
         * caller.
         */
        @Override
        void close();
    }

    /**
     * Opens the log of an address, with the default request timeout.
     *
     * @param address the address of the locks
     * @return a new instance, to be closed by the caller
     * @throws IllegalArgumentException if the address is invalid
     * @throws BackendUnavailableException if the log cannot be reached or used
     */
    public static KafkaWrites open(String address) {
        return open(address, Duration.ofSeconds(5));
    }

    /**
     * Opens the log of an address.
     *
     * @param address the address of the locks
     * @param requestTimeout the timeout of each call
     * @return a new instance, to be closed by the caller
     * @throws IllegalArgumentException if the address is invalid
     * @throws BackendUnavailableException if the log cannot be reached or used
     */
    public static KafkaWrites open(String address, Duration requestTimeout) {
        return new KafkaWrites(
                KafkaBackend.open(KafkaAddress.of(BackendUri.parse(address)), requestTimeout, TimeSource.system()));
    }

    /**
     * Appends a write. Readers receive it only if the hold is still valid when the log accepts it; this method does not
     * report whether it was. Whether this process considers the hold lost does not matter. Do not release the hold
     * during this call: the log does not see a hand-over inside a process, so the write could count as valid even
     * though it follows a write by the next holder.
     *
     * @param hold the hold; must not be shared
     * @param text the text to write
     * @return the position of the write in the log
     * @throws IllegalArgumentException if the hold is shared, because other holders may have the same token
     * @throws BackendUnavailableException if the write was not appended; a retry is safe
     * @throws OutcomeUnknownException if the write may have been appended; a retry may append it twice
     */
    public long write(Hold hold, String text) {
        if (hold.mode() == LockMode.SHARED) {
            throw new IllegalArgumentException(
                    "A guard requires an exclusive hold, not a shared hold or a permit. name=" + hold.name());
        }
        String lock = hold.name().value();
        // Readers cannot tell that a kept lock was released. They skip a write without a token.
        byte[] value = (isReleased(hold) ? "" : hold.token() + "\n" + text).getBytes(StandardCharsets.UTF_8);
        return backend.logs()
                .get(PartitionedLog.partitionOf(hold.name(), partitions()))
                .write(lock.getBytes(StandardCharsets.UTF_8), value);
    }

    private static boolean isReleased(Hold hold) {
        try {
            hold.check();
            return false;
        } catch (LockLostException lost) {
            return false;
        } catch (IllegalStateException released) {
            return true;
        }
    }

    /**
     * Returns the number of partitions over which the locks are spread. One subscription covers one partition.
     *
     * @return the number of partitions
     */
    public int partitions() {
        return backend.logs().size();
    }

    /**
     * Subscribes to the valid writes of a partition, both existing and future ones.
     *
     * @param partition the partition, counted from 0
     * @param after the index of the last write that the reader has processed; 0 for all retained writes
     * @param reader the callback that receives the writes
     * @return the subscription, to be closed by the caller
     * @throws BackendUnavailableException if the log cannot be read, or no longer has the entries after that index
     */
    public Reading read(int partition, long after, Reader reader) {
        KafkaLog log = backend.logs().get(partition);
        Subscription subscription = FencedWriteReader.begin(log, after, reader);
        return subscription::close;
    }

    @Override
    public void close() {
        backend.close();
    }
}
