package io.locker.quarkus;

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
 * Runs a method of a CDI bean under a lock. On a class, it applies to each method that has no such annotation.
 *
 * <ul>
 *   <li>The lock is taken before the method's transaction begins, and is released after that has ended.
 *   <li>Fault tolerance and validation enclose the lock, so they see a busy one. Each attempt of {@code @Retry} takes
 *       the lock anew. With {@link OnBusy#SKIP} or {@link #holdAtLeast()}, the attempts share the first hold.
 *   <li>If the hold is lost, the method is {@linkplain #interruptOnLoss() interrupted}, the call ends with a
 *       {@link LockLostException}, and no transaction of the call begins to commit. Long work that does not respond to
 *       an interrupt should call {@link Hold#check()}.
 *   <li>{@link CurrentHolds} returns the hold, and thus its fencing token.
 *   <li>A nested call that needs the same lock uses the same hold.
 *   <li>The call blocks. It is refused on an event loop, and for a method that returns a future or a reactive type.
 *   <li>An interrupt ends the wait with a {@link java.util.concurrent.CancellationException}, and stays pending.
 * </ul>
 *
 * <p>Durations are written like {@code 500ms}, {@code 5s} or {@code PT5S}.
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
     * @return the template of the name; at most 200 characters
     */
    @Nonbinding
    String value() default "";

    /**
     * Names several locks, instead of {@link #value()}. The call takes all of them or none, within one
     * {@link #waitTime()}, and as a {@link io.locker.api.MultiLock} does, so that two calls cannot deadlock.
     *
     * <p>An iterable or an array yields one lock for each element, as in <code>stock/{ids}</code>, and
     * <code>stock/{lines.sku}</code> reads a property of each. Several of them in one template yield each combination.
     * If they are empty, the method runs without a lock.
     *
     * @return the templates of the names, which are also their labels in metrics
     */
    @Nonbinding
    String[] all() default {};

    /**
     * Says whether the database checks the fencing token at the start of the method's transaction. If the check fails,
     * the method does not run, and the transaction cannot commit. The call then throws a {@code StaleTokenException}
     * if a later holder has passed the guard, and otherwise a {@link jakarta.transaction.TransactionalException} with
     * the guard's {@code SQLException} as its cause.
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

    /** {@return what to do if the lock is not granted in that time} */
    @Nonbinding
    OnBusy onBusy() default OnBusy.THROW;

    /** {@return the time after which the hold is lost; by default, unlimited} */
    @Nonbinding
    String maxHold() default "";

    /**
     * Says whether the loss of the hold interrupts the thread that runs the method. The caller's thread does not stay
     * interrupted. A method that sets this to false is still interrupted if a locked caller loses its hold.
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
     * @return true if no caller reads the protected data before the call
     */
    @Nonbinding
    boolean joinTransaction() default false;
}
