package io.locker.spring;

import io.locker.api.CommittedDespiteLossException;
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
 *       caller's, has ended. If the hold is lost before the commit, the transaction is rolled back.
 *   <li>A Spring MVC handler takes the lock before {@code @ModelAttribute} methods and argument binding run, if the
 *       name needs only the path, request parameters or headers; see {@link #timing()}.
 *   <li>With {@code @Async}, the task's thread takes the lock. If the method returns a {@code CompletionStage}, the
 *       lock is held until that completes.
 *   <li>A {@code Mono}, a {@code Flux} or a Kotlin {@code Flow} takes the lock for each subscription, and a suspending
 *       function for each call. Only a suspending handler of Spring MVC blocks while the lock is busy. The
 *       {@linkplain io.locker.spring package} has the exact rules for such methods, including when a caller's
 *       transaction does not keep their lock.
 *   <li>If the hold is lost, the call ends with a {@link LockLostException}. A blocking method is
 *       {@linkplain #interruptOnLoss() interrupted}, and a future, a subscription or a coroutine is cancelled. Long
 *       work that does not respond to an interrupt should call {@link Hold#check()}.
 *   <li>A parameter of type {@link Hold} or {@link FencingToken} receives this call's hold or token, whatever the
 *       caller passes.
 *   <li>A thread that holds the lock through this annotation re-enters under the same hold. So do the nested calls of a
 *       subscription or a coroutine, and those of one transaction; parallel ones take turns.
 * </ul>
 *
 * <p>A call on {@code this} bypasses the proxy, so a bean that makes one does not start. Only its locked methods may
 * call each other in this way; the inner method then runs under the outer one's lock, and takes none of its own.
 *
 * <p>Durations are written like {@code 500ms}, {@code 5s} or {@code PT5S}. A bare number means milliseconds, and one
 * from 1 to 999 is refused. Durations and the name may contain <code>${...}</code>.
 *
 * <p>The {@linkplain io.locker.spring package} also says what happens to a running call at a shutdown.
 *
 * <h2>How long the lock is held</h2>
 *
 * <table class="striped">
 *   <caption>The hold of each kind of method</caption>
 *   <tr><th>The method<th>The lock is held<th>If the lock is lost meanwhile
 *   <tr><td>returns a value
 *       <td>until the method returns
 *       <td>Locker interrupts the method. The call throws {@code LockLostException}, which carries any returned value
 *   <tr><td>has or joins a transaction
 *       <td>until that transaction has ended
 *       <td>the transaction rolls back, unless its commit has begun
 *   <tr><td>suspends its caller's transaction, with {@code REQUIRES_NEW} or {@code NOT_SUPPORTED}
 *       <td>until the method returns
 *       <td>the call throws. The method's own transaction rolls back, but Locker does not roll back the caller's
 *   <tr><td>is {@code @Async} or {@code @Scheduled}<td>while the method runs on the task's thread<td>the task fails
 *   <tr><td>returns a {@code CompletableFuture}
 *       <td>until that future completes. The calling thread blocks until it has the lock
 *       <td>Locker cancels the future that the method returned, and the future that the caller got fails
 *   <tr><td>is reactive or suspending
 *       <td>for each subscription or call
 *       <td>Locker cancels the work, and the subscriber gets an error
 * </table>
 *
 * <p>These cases are special:
 *
 * <ul>
 *   <li>A lease that expires after the method's work has ended, while Locker is releasing the lock, does not fail the
 *       call.
 *   <li>Once the method's own transaction has committed, the call never throws a {@code LockLostException}. It returns
 *       if it has {@link #guard()}, or if its hold is known to have outlasted the commit. Otherwise it throws a
 *       {@link CommittedDespiteLossException}, as it does if the loss hits a future or a publisher that outlasts the
 *       transaction. If the commit itself fails, the call throws that failure.
 *   <li>With {@code @Retryable}, each attempt acquires the lock anew. But if this annotation has {@code SKIP},
 *       {@code FALLBACK} or {@code holdAtLeast}, all attempts run under one hold, and none starts after its loss.
 *   <li>If Spring Security denies a call, Locker releases the lock at once, even with {@code holdAtLeast}, and does not
 *       call the fallback.
 * </ul>
 *
 * <h2>Nested calls</h2>
 *
 * <ul>
 *   <li>If a locked method calls another method with the same lock, the inner call shares the outer call's hold. So the
 *       inner method's {@code maxHold}, {@code holdAtLeast} and {@code lease} have no effect.
 *   <li>Such an inner call fails if it needs a stronger mode, such as {@code EXCLUSIVE} inside {@code SHARED}. It also
 *       fails if an earlier inner call has returned a future that has not completed, so wait for that future first. The
 *       hold of an annotated method refuses {@code upgrade} and {@code downgrade}.
 *   <li>If two callers take the same two locks in opposite order, one of them gets a {@code DeadlockException}. While a
 *       nested call waits, you may see locks named {@code NAME/locker-wait-...} in listings. Locker takes them to
 *       detect such deadlocks, and releases them itself.
 * </ul>
 *
 * <h2>Listeners</h2>
 *
 * <p>On a listener of Kafka, RabbitMQ or JMS, a parameter of type {@code Hold} or {@code FencingToken} may stand
 * anywhere. Spring converts the message as if that parameter were not there. This also works in batch listeners, and in
 * {@code @KafkaHandler} and {@code @RabbitHandler} methods. In a native image, and on a suspending function, the
 * parameter needs {@code @Header(required = false)}.
 *
 * <h2>Where the annotation cannot work</h2>
 *
 * <p>The application does not start if the annotation has an invalid attribute, or is in a place where it cannot work:
 *
 * <ul>
 *   <li>It is on a private, static or final method, or on a package-private one that the bean inherits from another
 *       package.
 *   <li>Its bean has a JDK proxy, and none of the proxy's interfaces has the method.
 *   <li>It is on a lifecycle callback such as {@code @PostConstruct}.
 *   <li>It is part of an annotation of your own, and you put that annotation on a class.
 *   <li>It is on a scheduled method or a listener whose bean is part of a circular reference, so that Spring would call
 *       the method without its lock. Inject the bean with {@code @Lazy}.
 *   <li>It has {@code onBusy = SKIP}, but the method returns a plain value other than an {@code Optional}, which a
 *       skipped call cannot supply.
 *   <li>It is on a method that returns a {@code Stream}, a {@code ResponseEntity<Flux<T>>} or a similar type, whose
 *       work would run after the lock is released.
 * </ul>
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
     * <p>An expression can also use a bean, as {@code @name}. A call fails if a value in the name is null, or prints an
     * identity hash such as {@code Customer@7e92e9a2}. An array, or an object without its own {@code toString()},
     * prints such a hash, even behind a lazy proxy or inside a list, an {@code Optional} or a record. Name the lock by
     * an id instead. A {@code String} is always accepted.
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
     * each element. Several lists in one template yield each combination. If the lists are empty, the method runs
     * without a lock.
     *
     * <p>An expression that is only a path reads the property from each element, unless the collection itself has that
     * property. A {@code Path} or a JSON node counts as a single name, although it is iterable.
     *
     * <p>The method must not have a {@code Hold} or {@code FencingToken} parameter; use {@link CurrentHolds}.
     *
     * @return the templates of the names, which are also their labels in metrics
     */
    String[] all() default {};

    /** {@return the total number of permits, which makes the name a semaphore; zero for a lock} */
    int limit() default 0;

    /** {@return how many of the semaphore's permits one call takes} */
    int permits() default 1;

    /**
     * Says whether the database checks the fencing token at the start of the method's JPA, JDBC or R2DBC transaction.
     * If a later holder has recorded its token, the method does not run, and the call throws a
     * {@code StaleTokenException}.
     *
     * <p>If an earlier holder's transaction is still open, the guard waits for the rest of {@link #waitTime()}, until
     * the hold ends, or for the request timeout, whichever comes first. A wait time of zero does not count. The method
     * then does not run, and the call throws {@code CannotAcquireLockException}.
     *
     * <p>Under {@code REPEATABLE READ}, the transaction may have taken its snapshot before the previous holder
     * committed, and would then read outdated rows. In that case the method does not run, and the call throws
     * {@code OptimisticLockingFailureException}. Retry the whole transaction.
     *
     * <h4>The guard's table</h4>
     *
     * <p>The guard needs the table {@code locker_guard}, on which the application's user needs {@code select},
     * {@code insert} and {@code update}, and for the daily clean-up {@code delete}. The starter creates the table in
     * the primary database, and in the database of each guarded method's transaction manager. If the user may not
     * create tables, the starter logs the SQL for you to run. With a routing {@code DataSource}, create the table
     * yourself in the router's other databases. To use another table, declare a {@code JdbcGuard} bean.
     *
     * <h4>In tests</h4>
     *
     * <p>In a test with {@code locker.at=memory:}, the guard keeps the tokens in separate rows of its table, and
     * creates a dropped table again. So a test that looks up such a row by the lock's name needs real locks, as with
     * {@code locker.use=data-source}. The guard still refuses stale tokens. To provoke that, call the method once, and
     * then run {@code update locker_guard set token = 9223372036854775807}, in a database that only tests use.
     *
     * <p>If a guard that you call yourself must also see the tokens that this attribute has stored in such a test, let
     * it use the same table, and pass it a {@code Hold}, not an {@code Offer}.
     *
     * <p>A mock of the {@code JdbcGuard} bean turns the guard off. With JDBC or JPA, it gets the calls of
     * {@code checkWithSnapshot}. In a test without a transaction manager, this attribute has no effect.
     *
     * @return whether to guard the transaction
     */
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
     * lose an update throws an {@code OptimisticLockingFailureException}, so take the lock before loading. False turns
     * off the check and its warnings.
     *
     * <h4>What is compared</h4>
     *
     * <p>With Hibernate, Locker compares an entity with its row if the entity was loaded before the lock was taken, and
     * the locked method <i>uses</i> it. A method uses the entities that it finds by id or by a query, or gets in an
     * argument. Locker also follows their associations, and compares up to 1,000 further entities that are already
     * loaded. The comparison costs one query for each entity type.
     *
     * <p>If the row differs, Locker concludes that another writer has changed it. Your own bulk update or plain SQL
     * counts as another writer too. Locker never writes into an entity, so the method still sees the old values.
     *
     * <table class="striped">
     *   <caption>The effect of another writer's change</caption>
     *   <tr><th>If another writer has<th>then in the locked method
     *   <tr><td>changed an entity with a {@code @Version}<td>a write of the entity fails, as it does without Locker
     *   <tr><td>changed an entity without a version<td>a write that would overwrite the change fails
     *   <tr><td>deleted an entity without a version<td>{@code find} returns null, and a write of the entity fails
     *   <tr><td>changed a collection that was already fetched
     *       <td>most writes to the collection pass, and can overwrite that change. A write fails only if both writers
     *           have changed the same basic value, such as a string, in a map, an array or an {@code @OrderColumn} list
     * </table>
     *
     * <p>If such a write fails, the call throws an {@code OptimisticLockingFailureException} that names the entity, and
     * the transaction rolls back. Retry the whole request. If the method calls {@code EntityManager.flush} itself, it
     * gets JPA's {@code OptimisticLockException} there.
     *
     * <p>A {@code REPEATABLE READ} transaction that began before the lock keeps seeing old rows, even if you load an
     * entity again. If you {@linkplain #joinTransaction() permit such a call}, and another writer has changed a row,
     * your write of its entity fails.
     *
     * <h4>Differences that need not come from another writer</h4>
     *
     * <p>A row can differ from its entity although nobody else has written it. Locker ignores differences that come
     * from rounding, padding, the formatting of JSON, and what a converter drops or adds, such as a salt.
     *
     * <p>If Locker cannot tell who has caused a difference, it logs a warning and lets the write pass, so an update can
     * be lost. That happens in two cases:
     *
     * <ul>
     *   <li>Locker cannot compare values of the column's type reliably. To compare JSON, it needs Jackson or Gson.
     *   <li>This Hibernate session has written the row, and the database may have changed the value as it stored it.
     *       That applies to column defaults, times, columns with a {@code @ColumnTransformer}, and tables with a
     *       {@code BEFORE} trigger.
     * </ul>
     *
     * <p>Locker sees triggers on PostgreSQL and H2, and on MySQL and MariaDB if the user has the {@code TRIGGER}
     * privilege. If a trigger that Locker cannot see changes a row, your write can fail although there was no other
     * writer. On MySQL and MariaDB, grant that privilege.
     *
     * <h4>Warnings</h4>
     *
     * <p>Sometimes Locker cannot tell whether a method overwrites another writer's change. The logger
     * {@code io.locker.spring.Locked} then warns once for each method and cause. The warning names the remedy, which is
     * usually to lock before loading. Locker warns if the method:
     *
     * <ul>
     *   <li>uses an entity that is outdated;
     *   <li>uses an entity that is read-only, or was loaded through an {@code Interceptor} or a pre-load listener;
     *   <li>can reach a collection that was fetched before the lock was taken;
     *   <li>merges an argument that is a detached entity without a version; or
     *   <li>runs on a version of Spring in which Locker cannot see the results of queries. Upgrade Locker in that case.
     * </ul>
     *
     * <h4>Limits</h4>
     *
     * <ul>
     *   <li>Locker cannot check values that the caller has copied out of an entity, or results from the query cache.
     *   <li>Locker does not compare a {@code Blob}, a {@code Clob} or an {@code @Any} association.
     *   <li>If the method takes an entity from elsewhere, such as a bean's field, it can read outdated values
     *       unnoticed. Locker checks that entity only if the method writes it.
     *   <li>Like a flush, each locked call scans all entities in the Hibernate session, so a very large session makes
     *       it slower.
     *   <li>With a JPA provider other than Hibernate, Locker checks no entities, and warns of that.
     *   <li>There is no check or warning for a lock that you take through the {@code Locker} bean, ShedLock or a
     *       {@code LockRegistry}.
     * </ul>
     *
     * @return whether to check older entities
     */
    boolean refresh() default true;

    /**
     * Says whether a request under open-in-view returns its idle connection to the pool before it waits. Long waits
     * then occupy no connection, but the method may get another one. Do not set this if the request has set a tenant or
     * anything else on its connection.
     *
     * <p>Without this attribute, the waiters can use up the pool, and leave no connection for the holder. What happens
     * then depends on when the holder needs a connection:
     *
     * <ul>
     *   <li>If the holder cannot get a connection to begin its {@code @Transactional} method, it gives up the lock
     *       after half a second, so that the waiters can go on. Once it has a connection, it queues for the lock again,
     *       so the call is only delayed. With {@code holdAtLeast}, it cannot give up the lock, and fails at the pool's
     *       timeout.
     *   <li>If the holder asks for a connection inside the method, it fails at the pool's timeout. That happens if the
     *       method makes a {@code REQUIRES_NEW} call, uses a {@code LazyConnectionDataSourceProxy}, or is not
     *       {@code @Transactional}.
     * </ul>
     *
     * <p>A caller that waits inside a transaction always keeps its connection, even if open-in-view is off. Such
     * waiters can leave no connection for a handler that has taken the lock {@linkplain LockTiming before binding}.
     * Make the pool larger than the number of callers that may wait in this way.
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
     * <p>A subscription or a coroutine is cancelled in any case, and is not interrupted. In a coroutine, put blocking
     * code into {@code runInterruptible}.
     *
     * <p>No loss interrupts if a {@code DataSource} bean is an H2 database in a file, which an interrupt would close.
     *
     * @return whether to interrupt the method
     */
    boolean interruptOnLoss() default true;

    /** {@return how long to wait; by default {@code locker.wait-time} for {@link OnBusy#THROW}, and otherwise zero} */
    String waitTime() default "";

    /**
     * Says what to do if somebody else still has the lock after {@link #waitTime()}. If the backend is down, the call
     * throws when its wait time is over, whatever this attribute says. If the wait time has no limit, the call normally
     * keeps waiting for the backend.
     *
     * @return what to do if the lock is busy
     */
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
