/**
 * Locker for Quarkus: a {@link io.locker.Locker} bean from the application's configuration, a health check, and
 * annotations. Begin with {@link io.locker.quarkus.Locked}. Use {@link io.locker.quarkus.LockedJob} for a scheduled
 * method, and {@link io.locker.quarkus.WhileLeader} for one that runs on the leader.
 *
 * <p>A {@code Locker} bean of your own replaces the default one. Produce it as a {@code @Singleton}, because the class
 * is final, and close it yourself.
 *
 * <h2>Health</h2>
 *
 * <p>If the application has {@code quarkus-smallrye-health}, Locker adds the readiness check {@code locker}. Its field
 * {@code backend} is {@code available}, {@code unavailable}, or {@code unknown} before the backend's first response.
 * The check waits at most half a second for the backend, and then reports its previous result.
 *
 * <p>Each election that the instance has joined adds a field such as {@code election outbox}, which is {@code leading},
 * {@code waiting} or {@code failing}.
 *
 * <p>By default, the check stays {@code UP} during an outage of the backend, so that routes that need no lock stay in
 * service. To take an instance out of service during an outage, set {@code locker.required-for-readiness=true}.
 *
 * <p>To switch the check off, set
 * {@code quarkus.smallrye-health.check."io.locker.quarkus.LockerHealthCheck".enabled=false}.
 *
 * <h2>Shutdown</h2>
 *
 * <p>Before any bean is destroyed, Locker waits for the running locked calls, for at most
 * {@code locker.shutdown-timeout}. A call that outlasts that time keeps its lock, but not all its beans. Quarkus then
 * closes the persistence units, the data sources, and all beans that have a destroy method. The destroy method of any
 * bean can stop the call, and Locker waits up to 5 s more for such a call.
 *
 * <p>Quarkus has two timeouts of its own, which add to Locker's. Before Locker's waits, it waits for HTTP requests if
 * {@code quarkus.shutdown.timeout} is set. After them, it waits for its worker threads for up to
 * {@code quarkus.thread-pool.shutdown-timeout}, 60 s by default, and interrupts them after 10 s.
 *
 * <p>These cases are special:
 *
 * <ul>
 *   <li>A call that only waits for its lock does not delay the shutdown. It fails when the client closes.
 *   <li>A call that begins after the first wait keeps its lock too, but Quarkus may destroy the beans that it uses.
 *   <li>With {@code locker.use}, Locker can neither renew nor release a lock once Quarkus has closed that connection.
 *   <li>If a locked method itself calls {@code System.exit}, Locker does not wait for that method, and releases its
 *       lock.
 * </ul>
 */
@NullMarked
package io.locker.quarkus;

import org.jspecify.annotations.NullMarked;
