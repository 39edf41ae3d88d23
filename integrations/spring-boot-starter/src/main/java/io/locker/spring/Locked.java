package io.locker.spring;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.spring.reflect.LockedReflectiveProcessor;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs a method of a Spring bean under a lock.
 *
 * <ul>
 *   <li>The lock is taken before the method's transaction begins. It is released after that transaction, or the
 *       caller's, has ended. If the hold is lost before the commit, the transaction is rolled back. The transaction of
 *       a thread does not keep the lock of a chain that ends in {@code subscribe()} and runs on another thread.
 *   <li>A Spring MVC handler takes the lock before {@code @ModelAttribute} methods and argument binding run, if the
 *       name needs only the path, request parameters or headers; see {@link #timing()}.
 *   <li>With {@code @Async}, the task's thread takes the lock. If the method returns a {@code CompletionStage}, the
 *       lock is held until that completes.
 *   <li>A {@code Mono}, a {@code Flux} or a Kotlin {@code Flow} takes the lock for each subscription, and a suspending
 *       function for each call. Only a suspending handler of Spring MVC blocks while the lock is busy. After a
 *       cancellation, the lock is held until their transactions, threads and coroutines have ended. It also covers the
 *       body of a functional {@code ServerResponse}.
 *   <li>If the hold is lost, the call ends with a {@link LockLostException}. A blocking method is
 *       {@linkplain #interruptOnLoss() interrupted}, and a future, a subscription or a coroutine is cancelled. Long
 *       work that does not respond to an interrupt should call {@link Hold#check()}.
 *   <li>A parameter of type {@link Hold} or {@link FencingToken} receives this call's hold or token, whatever the
 *       caller passes.
 *   <li>A thread that holds the lock through this annotation re-enters under the same hold. So do the nested calls of a
 *       subscription or a coroutine, and those of one transaction; parallel ones take turns.
 * </ul>
 *
 * <p>As with {@code @Transactional}, a call on {@code this} bypasses the proxy, and takes no lock.
 *
 * <p>Durations are written like {@code 500ms}, {@code 5s} or {@code PT5S}. They and the name may contain <code>${...}
 * </code>.
 */
@Documented
@Reflective(LockedReflectiveProcessor.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface Locked {

    /**
     * Names the lock, such as <code>invoice/#{#id}</code>. Expressions refer to an argument by its name, or as
     * {@code #p0}. The result is {@linkplain LockName#encode encoded} if necessary.
     *
     * @return the template of the name; at most 200 characters
     */
    String value() default "";

    /**
     * Names several locks, instead of {@link #value()}. An expression that returns an iterable or an array yields one
     * lock for each element. The locks are acquired and released together, as by a {@link io.locker.api.MultiLock},
     * within one {@link #waitTime()}. Those that the caller holds are re-entered.
     *
     * <p>Write <code>stock/#{#ids}</code> for a list of ids, and <code>stock/#{#lines.sku}</code> for a property of
     * each element. Several lists in one template yield each combination. If they are empty, the method runs without a
     * lock.
     *
     * @return the templates of the names, which are also their labels in metrics
     */
    String[] all() default {};

    /** {@return the total number of permits, which makes the name a semaphore; zero for a lock} */
    int limit() default 0;

    /** {@return how many of the semaphore's permits one call takes} */
    int permits() default 1;

    /** {@return whether the database checks the fencing token at the start of the method's transaction} */
    boolean guard() default false;

    /**
     * Says whether the method may take its lock inside a caller's transaction that reads from a snapshot, which is a
     * transaction of MongoDB or one with {@code REPEATABLE READ}. By default such a call throws an
     * {@link IllegalStateException} before it asks for the lock, because the method would not see what the previous
     * holder has committed since the transaction's first read. Locker cannot check what the caller has read, so it
     * warns once if this attribute permits such a call.
     *
     * <p>A call is not refused if it has {@link #guard()}, suspends the caller's transaction, or already holds its
     * locks. Nor is it refused in a transaction that Spring's test framework manages, or in {@code afterCompletion},
     * where a {@code @TransactionalEventListener} runs by default. A call in {@code afterCommit} counts as part of the
     * transaction, so give it {@code REQUIRES_NEW}.
     *
     * @return true if no caller reads anything before the call, or if the method does not depend on what it reads
     */
    boolean joinTransaction() default false;

    /**
     * Says whether Locker checks JPA entities that were loaded before the lock was granted. A write that is certain to
     * lose an update throws an {@code OptimisticLockingFailureException}, so take the lock before loading. Locker never
     * changes an entity.
     *
     * @return whether to check older entities
     */
    boolean refresh() default true;

    /**
     * Says whether a request under open-in-view returns its idle connection to the pool before it waits. Long waits
     * then occupy no connection, but the method may get another one. Do not set this if the request has set a tenant or
     * anything else on its connection.
     *
     * @return whether to return the connection
     */
    boolean returnConnection() default false;

    /** {@return whether a Spring MVC handler takes its lock before or after binding; other methods ignore this} */
    LockTiming timing() default LockTiming.AUTO;

    /**
     * Says whether the loss of the hold interrupts the thread that runs the method. The caller's thread does not stay
     * interrupted. A method that sets this to false is still interrupted if a locked caller loses its hold.
     *
     * <p>A subscription or a coroutine is cancelled in any case. The thread of a coroutine is interrupted only if
     * {@code interruptOnLoss = true} is written out.
     *
     * @return whether to interrupt the method
     */
    boolean interruptOnLoss() default true;

    /** {@return how long to wait; by default {@code locker.wait-time} for {@link OnBusy#THROW}, and otherwise zero} */
    String waitTime() default "";

    /** {@return what to do if the lock is not granted in that time} */
    OnBusy onBusy() default OnBusy.THROW;

    /** {@return for {@link OnBusy#FALLBACK}, a method of the same class with the same parameters and return type} */
    String fallback() default "";

    /** {@return the mode in which to hold the lock} */
    LockMode mode() default LockMode.EXCLUSIVE;

    /** {@return how long the hold outlives this process; by default, the client's lease} */
    String lease() default "";

    /** {@return the time after which the hold is lost; by default, unlimited} */
    String maxHold() default "";

    /** {@return the minimum time from the grant for which the lock stays held, even if the method returns earlier} */
    String holdAtLeast() default "";
}
