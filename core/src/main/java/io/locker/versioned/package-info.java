/**
 * Builds a complete backend from a {@link io.locker.spi.VersionedStore}.
 *
 * <p>A call passes from {@code VersionedStoreAdapter} through {@code LockRecords}, {@code LockWriter} and
 * {@code StoreClient} to the store, whose {@link StoreRunner} sends the request. Read those first.
 *
 * <dl>
 *   <dt>For the author of a store
 *   <dd>{@link VersionedBackend} opens it. {@link AbstractVersionedStore} and {@link Attempt} let it send requests and
 *       classify their errors. {@link StoreAddress}, {@link StorePassword}, {@link StoreTls} and {@link StoreFiles}
 *       read its settings.
 *   <dt>Opening and examining
 *   <dd>{@code Opening} retries the steps, and {@code ConditionProbe} tests the server's conditions.
 *       {@code StoreExaminer} and {@code WriteRace} serve {@code locker doctor}.
 *   <dt>The format
 *   <dd>{@code Keys}, {@code ValueHeader} and {@code LockValue}.
 *   <dt>Writing a lock
 *   <dd>{@code LockRecords} repeats a change until it is decided, and {@code LockWriter} makes one attempt.
 *       {@code VersionCache} guesses the {@code KnownLock} to replace, and {@code RevisionFloor} issues the revision.
 *       {@code ReleaseWatch} repairs the releases that a failover has undone.
 *   <dt>Taking turns with other clients
 *   <dd>{@code Contentions} has the {@code Contention} of each lock, which decides when to write and when to
 *       {@code Knock}. {@code FeedRelay} turns a change feed into wake-ups.
 *   <dt>Reading many keys
 *   <dd>{@code LockListing}, with {@code BatchReader} and {@code SortedScans}.
 *   <dt>Sessions
 *   <dd>{@code VersionedSessions} renews this client's. {@code SessionWatch} finds the expired ones of others, and
 *       {@code SessionEnds} proves their end.
 *   <dt>Cleaning up
 *   <dd>{@code FreeLocks} deletes the keys of free locks, at the latest when a closing client's {@code OpenCalls} have
 *       ended. {@code Sweeper} follows a {@code SweepCursor} to what dead clients have left. Each runs as a
 *       {@code BackgroundTask}.
 *   <dt>Requests
 *   <dd>{@code StoreClient} is the adapter's way to the store. {@code SharedWrites} combines writes, and
 *       {@code BatchWatch} tells a blocked batch from a pause. {@link StoreRunner} adds threads and retries, with a
 *       {@code Lane} for each limit and a {@code PoolProbe} against dead connections. {@code PlainStore} gives a runner
 *       to a store that has none.
 *   <dt>Time
 *   <dd>{@code Timing} is the client's clock and timeout, {@code Deadline} the time of one call, and {@code Latency}
 *       the store's recent speed. {@code StoreTime} bounds the server's clock.
 * </dl>
 */
@NullMarked
package io.locker.versioned;

import org.jspecify.annotations.NullMarked;
