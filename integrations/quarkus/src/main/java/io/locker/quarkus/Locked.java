package io.locker.quarkus;

import io.locker.api.CommittedDespiteLossException;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a CDI bean under a lock. On a class, it applies to each method that has no {@code @Locked} of its
 * own.
 *
 * <ul>
 *   <li>The lock is taken before the method's transaction begins, and is released after that has ended.
 *   <li>The interceptors for fault tolerance and validation run outside the lock, so they see the failure of a call
 *       that finds it busy.
 *   <li>If the hold is lost, the method is {@linkplain #interruptOnLoss() interrupted}, the call ends with a
 *       {@link LockLostException}, and no transaction of the call begins to commit. Long work that does not respond to
 *       an interrupt should call {@link Hold#check()}.
 *   <li>{@link CurrentHolds} returns the hold, and thus its fencing token.
 *   <li>A nested call that needs the same lock uses the same hold.
 *   <li>The call blocks. It is refused on an event loop, and for a method that returns a future or a reactive type.
 *   <li>An interrupt ends the wait with a {@link java.util.concurrent.CancellationException}, and stays pending.
 * </ul>
 *
 * <p>Each attempt of {@code @Retry} takes the lock anew. But with {@link OnBusy#SKIP} or {@link #holdAtLeast()}, the
 * attempts share the first hold. Each attempt has its own transaction, and a fallback method runs outside that
 * transaction.
 *
 * <p>Once the method's own transaction has committed, the call never throws a {@code LockLostException}. It returns if
 * it has {@link #guard()}, or if its hold is known to have outlasted the commit. Otherwise it throws a
 * {@link CommittedDespiteLossException}. If the commit itself fails, the call throws that failure.
 *
 * <p>Durations are written like {@code 500ms}, {@code 5s} or {@code PT5S}. A bare number means seconds.
 *
 * <h2>Where the annotation cannot work</h2>
 *
 * <p>The build of the application fails if the annotation:
 *
 * <ul>
 *   <li>is on a {@code suspend} function, or on a method that returns a {@code Uni}, a {@code Multi}, a future or
 *       another asynchronous type;
 *   <li>is on an interface, a private method, or a package-private method that a bean inherits from another package; or
 *   <li>names an unknown argument or property, or has an invalid duration.
 * </ul>
 *
 * <p>If {@code @Locked} is on a class, the build does not check the methods of that class. If one of them returns a
 * {@code Uni}, for example, the build passes, and each call of that method fails.
 *
 * <p>A call fails if it runs on an event loop. Add {@code @Blocking} to the caller.
 */
@Documented
@Inherited
@InterceptorBinding
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Locked {

    /**
     * Names the lock, such as <code>invoice/{id}</code>. Braces enclose the name or the position of an argument, and
     * optionally a path of its properties, as in <code>{0.customer.id}</code>. The result is
     * {@linkplain LockName#encode encoded} if necessary.
     *
     * <p>A property is read from a public getter or field. A call fails if a value in the name is null, or prints an
     * identity hash such as {@code Customer@7e92e9a2}. An array, or an object without its own {@code toString()},
     * prints such a hash, even behind a lazy proxy or inside a list, an {@code Optional} or a record. Name the lock by
     * an id instead. A {@code String} is always accepted.
     *
     * @return the template of the name; at most 200 characters
     */
    @Nonbinding
    String value() default "";

    /**
     * Names several locks, instead of {@link #value()}. The call takes all of them or none, within one
     * {@link #waitTime()}, and as a {@link io.locker.api.MultiLock} does, so that two calls cannot deadlock.
     *
     * <p>An iterable or an array yields one lock for each element, as in <code>stock/{ids}</code>, and <code>
     * stock/{lines.sku}</code> reads a property of each. Several of them in one template yield each combination. If
     * they are empty, the method runs without a lock.
     *
     * @return the templates of the names, which are also their labels in metrics
     */
    @Nonbinding
    String[] all() default {};

    /**
     * Says whether the database checks the fencing token at the start of the method's transaction. If the check fails,
     * the method does not run, and the transaction cannot commit. The call then throws a {@code StaleTokenException} if
     * a later holder has passed the guard, and otherwise a {@link jakarta.transaction.TransactionalException} with the
     * guard's {@code SQLException} as its cause.
     *
     * <p>That cause is a {@code GuardTimeoutException} if an earlier holder's transaction is still open after the rest
     * of {@link #waitTime()}, the end of the hold, or the request timeout, whichever comes first. A wait time of zero
     * does not count. The cause is a {@code StaleSnapshotException} if the transaction's snapshot is older than the
     * previous holder's commit.
     *
     * <p>The guard needs the table {@code locker_guard}, which Locker creates at the first call. The guard does not
     * check entities, so a call inside the caller's transaction still needs {@link #joinTransaction()}.
     *
     * @return whether to guard the transaction
     */
    @Nonbinding
    boolean guard() default false;

    /** {@return the name of the data source in which the guard checks; by default, the default or only one} */
    @Nonbinding
    String dataSource() default "";

    /** {@return the mode in which to hold the lock} */
    @Nonbinding
    LockMode mode() default LockMode.EXCLUSIVE;

    /** {@return how long to wait; by default {@code locker.wait-time} for {@link OnBusy#THROW}, and otherwise zero} */
    @Nonbinding
    String waitTime() default "";

    /**
     * Says what to do if somebody else still has the lock after {@link #waitTime()}. If the backend is down, the call
     * throws when its wait time is over, whatever this attribute says. If the wait time has no limit, the call normally
     * keeps waiting for the backend.
     *
     * @return what to do if the lock is busy
     */
    @Nonbinding
    OnBusy onBusy() default OnBusy.THROW;

    /** {@return the time after which the hold is lost; by default, unlimited} */
    @Nonbinding
    String maxHold() default "";

    /**
     * Says whether the loss of the hold interrupts the thread that runs the method. The caller's thread does not stay
     * interrupted. A method that sets this to false is still interrupted if a locked caller loses its hold.
     *
     * <p>No loss interrupts if a data source is an H2 database in a file, which an interrupt would close.
     *
     * @return whether to interrupt the method
     */
    @Nonbinding
    boolean interruptOnLoss() default true;

    /** {@return the minimum time from the grant for which the lock stays held, even if the method returns earlier} */
    @Nonbinding
    String holdAtLeast() default "";

    /**
     * Says whether the method may take its lock inside the caller's transaction. The lock is then held until that
     * transaction has ended. By default such a call is refused, because whatever the transaction has already read is
     * older than the lock, and writing it back would lose an update.
     *
     * <p>A waiting caller keeps any connection that it has used, so size the pool for that. Locker cannot check what
     * the caller has read, and warns once per method.
     *
     * @return true if no caller reads the protected data before the call
     */
    @Nonbinding
    boolean joinTransaction() default false;
}
