/**
 * The entry point of Locker, a library of distributed locks with fencing tokens.
 *
 * <pre>{@code
 * try (Locker locker = Locker.open("postgresql://db/shop")) {
 *     locker.lock("orders/42").run(hold -> orders.save(order, hold.token()));
 * }
 * }</pre>
 *
 * <p>Start with {@link io.locker.Locker}, which says how to choose among locks, semaphores, jobs and elections. Their
 * types are in {@link io.locker.api}. Use {@link io.locker.LockerOptions} to change a client's lease or request
 * timeout, and {@link io.locker.BridgeLock} to migrate from another library.
 */
@NullMarked
package io.locker;

import org.jspecify.annotations.NullMarked;
