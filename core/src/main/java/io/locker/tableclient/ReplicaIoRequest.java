package io.locker.tableclient;

import io.locker.spi.LogBackend.Snapshot;

/** Something to be done at the log, beside appending. */
public sealed interface ReplicaIoRequest {

    /** End the delivery of entries if there is one, and look up the newest snapshot and when the log was made. */
    record LoadSnapshot() implements ReplicaIoRequest {}

    /**
     * Follow the log.
     *
     * @param from the first index to deliver
     */
    record Follow(long from) implements ReplicaIoRequest {}

    /**
     * Save a snapshot.
     *
     * @param snapshot the snapshot
     */
    record SaveSnapshot(Snapshot snapshot) implements ReplicaIoRequest {}
}
