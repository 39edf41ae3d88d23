/**
 * The locks, jobs and elections that a {@code Locker} returns, with their options and exceptions.
 *
 * <pre>{@code
 * try (Hold hold = locker.lock("orders/42").acquire(AcquireOptions.within(Duration.ofSeconds(2)))) {
 *     orders.save(order, hold.token());
 * }
 * }</pre>
 *
 * <table class="striped">
 * <caption>Which type to choose</caption>
 * <thead>
 * <tr><th scope="col">For</th><th scope="col">Use</th></tr>
 * </thead>
 * <tbody>
 * <tr><td>a mutex or a read-write lock</td><td>{@link io.locker.api.DistributedLock}</td></tr>
 * <tr><td>a lock that belongs to its thread</td><td>{@link io.locker.api.ReentrantDistributedLock}</td></tr>
 * <tr><td>a limited number of holders</td><td>{@link io.locker.api.DistributedSemaphore}</td></tr>
 * <tr><td>several locks at once</td><td>{@link io.locker.api.MultiLock}</td></tr>
 * <tr><td>a scheduled job that runs once</td><td>{@link io.locker.api.DistributedJob}</td></tr>
 * <tr><td>leader election</td><td>{@link io.locker.api.Election}</td></tr>
 * <tr><td>partitions that processes divide among themselves</td><td>{@link io.locker.api.ShardGroup}</td></tr>
 * <tr><td>changes that one holder applies in batches</td><td>{@link io.locker.api.MergePoint}</td></tr>
 * <tr><td>one computation for all concurrent callers</td><td>{@link io.locker.api.SingleFlight}</td></tr>
 * </tbody>
 * </table>
 *
 * <p>An acquire takes {@link io.locker.api.AcquireOptions} and returns a {@link io.locker.api.Hold}, which states what
 * a holder may rely on. A {@link io.locker.api.LockException} says whether the failed call has changed anything.
 */
@NullMarked
package io.locker.api;

import org.jspecify.annotations.NullMarked;
