package io.locker.tableclient;

import io.locker.spi.LogBackend.Snapshot;

/** An I/O task on the log, other than an append. */
public sealed interface ReplicaIoRequest {

    /**
     * A task that stops any delivery of entries, and reads the newest snapshot and the creation time of the log.
     *
     * @param resumeAt the last applied index, if the participant can continue there without a snapshot; otherwise 0
     * @param madeAt the creation time of the log to which that index refers
     */
    record LoadSnapshot(long resumeAt, long madeAt) implements ReplicaIoRequest {}

    /** A task that starts the delivery of entries with the index {@code from}. */
    record Follow(long from) implements ReplicaIoRequest {}

    /** A task that saves a snapshot. */
    record SaveSnapshot(Snapshot snapshot) implements ReplicaIoRequest {}
}
