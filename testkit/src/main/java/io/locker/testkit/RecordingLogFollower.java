package io.locker.testkit;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LogBackend;
import io.locker.spi.LogBackend.Entry;
import io.locker.spi.LogBackend.Follower;
import io.locker.spi.LogBackend.Subscription;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A follower that records the entries that a log delivers. */
public final class RecordingLogFollower implements Follower, AutoCloseable {
    private final List<Entry> entries = new CopyOnWriteArrayList<>();
    private final List<BackendUnavailableException> ends = new CopyOnWriteArrayList<>();
    private volatile Subscription subscription = () -> {};

    /** Creates a recorder that does not follow a log yet. */
    public RecordingLogFollower() {}

    /**
     * Creates a recorder that follows a log until it is closed.
     *
     * @param log the log
     * @param from the first index to deliver
     * @return the recorder
     */
    public static RecordingLogFollower of(LogBackend log, long from) {
        RecordingLogFollower recorder = new RecordingLogFollower();
        recorder.subscription = log.follow(from, recorder);
        return recorder;
    }

    @Override
    public void entry(Entry entry) {
        entries.add(entry);
    }

    @Override
    public void ended(BackendUnavailableException why) {
        ends.add(why);
    }

    /**
     * Returns the delivered entries.
     *
     * @return a live list of the entries, in order
     */
    public List<Entry> entries() {
        return entries;
    }

    /**
     * Returns the reason for each end of delivery.
     *
     * @return a live list of the reasons
     */
    public List<BackendUnavailableException> ends() {
        return ends;
    }

    /**
     * Returns the texts of the delivered entries.
     *
     * @return the texts of the entries, in order
     */
    public List<String> texts() {
        return entries.stream().map(Entry::text).toList();
    }

    /**
     * Waits until the given number of entries have been delivered.
     *
     * @param count the total number of entries to wait for
     */
    public void await(int count) {
        Await.until("entries=" + count, () -> entries.size() >= count);
    }

    /** Waits until the delivery has ended. */
    public void awaitEnd() {
        Await.until("the follower is notified", () -> !ends.isEmpty());
    }

    /** Stops following the log. */
    @Override
    public void close() {
        subscription.close();
    }
}
