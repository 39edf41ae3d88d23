package io.locker.nis;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.nis.rpc.Deadline;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Linearizable reads and updates of buckets, on a map that lags behind the passwd file.
 *
 * <p>A write takes effect when the map shows it, and the writer waits for that. Until then nobody can write the account
 * again, because nobody can derive its new password. So a read is one look-up, and misses no write that has returned.
 *
 * <p>Polling therefore causes no rebuilds. If the map stalls, the writer rewrites the header account to start another
 * build.
 */
final class BucketStore implements AutoCloseable {
    private static final long SHORTEST_POLL = 4_000_000L;
    private static final long LONGEST_POLL = 50_000_000L;

    private final NisAccountClient passwd;
    private final Duration requestTimeout;
    private final TimeSource time;
    private final RebuildPacer pacer = new RebuildPacer();

    /** The bucket after an update, and whether the update wrote it. */
    record Result(GecosBucket bucket, boolean written) {}

    BucketStore(NisAccountClient passwd, Duration requestTimeout, TimeSource time) {
        this.passwd = passwd;
        this.requestTimeout = requestTimeout;
        this.time = time;
    }

    /** The deadline of a request that begins now. */
    Deadline deadline() {
        return deadline(requestTimeout);
    }

    Deadline deadline(Duration timeout) {
        return Deadline.after(timeout, time);
    }

    /** Reads a bucket, with a decoder that throws IllegalArgumentException for invalid items. */
    <T> T read(String account, Deadline deadline, Function<GecosBucket, T> decoder) {
        return decode(passwd.read(account, deadline), decoder);
    }

    private <T> T decode(PasswdEntry entry, Function<GecosBucket, T> decoder) {
        try {
            return decoder.apply(GecosBucket.decode(entry.gecos()));
        } catch (IllegalArgumentException e) {
            throw passwd.unreadable(entry.name(), e);
        }
    }

    /**
     * Changes a bucket atomically.
     *
     * @param change gets the present items under the version that the write will have, and returns what to write, if
     *     anything. It runs again whenever another writer came first
     */
    Result update(String account, Deadline deadline, Function<GecosBucket, Optional<GecosBucket>> change) {
        PasswdEntry entry = passwd.read(account, deadline);
        while (true) {
            Optional<GecosBucket> next = decode(entry, present -> change.apply(present.next()));
            if (next.isEmpty()) {
                return new Result(GecosBucket.decode(entry.gecos()), false);
            }
            checkRoom(account, next.get());
            if (passwd.compareAndSet(entry, next.get().encode(), deadline)) {
                awaitChange(entry, deadline, this::notPublished);
                return new Result(next.get(), true);
            }
            if (!passwd.adoptNewSecret(deadline)) {
                entry = awaitChange(entry, deadline, this::refused);
            }
        }
    }

    private static void checkRoom(String account, GecosBucket bucket) {
        if (bucket.bytes() > GecosBucket.CAPACITY) {
            throw new BackendUnavailableException(
                    "A NIS account is full; hold fewer locks at a time, or use fewer clients. account=" + account
                            + " bytes=" + bucket.bytes() + " limit=" + GecosBucket.CAPACITY,
                    null);
        }
    }

    /**
     * Polls until the map shows a different entry. The script that builds the map sleeps for ten seconds if it meets
     * another build, so the writer asks for a new build while the map does not change.
     */
    private PasswdEntry awaitChange(PasswdEntry old, Deadline deadline, Function<String, LockException> failure) {
        long began = time.nanos();
        RebuildPacer.Wait rebuilds = pacer.begin();
        long waited = 0;
        try {
            while (deadline.pause(Math.min(LONGEST_POLL, SHORTEST_POLL + waited / 8))) {
                PasswdEntry entry = passwd.read(old.name(), deadline);
                if (!entry.equals(old)) {
                    return entry;
                }
                waited = time.nanos() - began;
                if (rebuilds.takeTurn(waited)) {
                    passwd.rebuild(deadline);
                }
            }
        } catch (LockException e) {
            throw failure.apply(" account=" + old.name() + " detail=" + e.getMessage());
        } finally {
            rebuilds.end(time.nanos() - began);
        }
        throw failure.apply(" account=" + old.name());
    }

    private LockException notPublished(String fields) {
        return new OutcomeUnknownException(
                "A write was accepted, but did not appear in the map in time; check that the master builds"
                        + " passwd.byname with makedbm -c. address=" + passwd.address() + fields,
                null);
    }

    private LockException refused(String fields) {
        return new BackendUnavailableException(
                "A write was refused until the request timed out; check that yppasswdd runs with -e chfn, and that the"
                        + " master builds passwd.byname. address=" + passwd.address() + fields,
                null);
    }

    void closeIdleConnections() {
        passwd.closeIdleConnections();
    }

    @Override
    public void close() {
        passwd.close();
    }
}
