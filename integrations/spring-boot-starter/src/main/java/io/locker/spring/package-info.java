/**
 * Methods of Spring beans that run under a lock. Begin with {@link io.locker.spring.Locked}. Use
 * {@link io.locker.spring.LockedJob} for a scheduled method, and {@link io.locker.spring.WhileLeader} for one that runs
 * on the leader.
 *
 * <p>The sections below have the exact rules for reactive methods, for the connections of {@code locker.use} and for
 * the shutdown. The last one lists what the starter changes in an application.
 *
 * <h2>Reactive methods</h2>
 *
 * <p>These rules apply to {@code @Locked} on a suspending function, and on a method that returns a {@code Mono}, a
 * {@code Flux} or a {@code Flow}.
 *
 * <h3>What keeps the lock</h3>
 *
 * <p>A call holds its lock at least until its subscription has completed, failed or been cancelled. A cancellation does
 * not stop work that is under way, so Locker also waits for all of these to end before it releases the lock:
 *
 * <ul>
 *   <li>the transactions that the method has begun, and its caller's transaction unless the method suspends it, as with
 *       {@code REQUIRES_NEW};
 *   <li>the method's code that still runs on the subscribing thread, on Reactor's schedulers, or in the method's
 *       coroutines;
 *   <li>work that other advice, such as a cache, lets go on after the cancellation;
 *   <li>nested calls that share the hold;
 *   <li>the writing of a functional {@code ServerResponse}.
 * </ul>
 *
 * <p>Locker does not wait for code on other executors, or for a task that is scheduled from a database driver's thread.
 * After a cancellation, such code can run without the lock.
 *
 * <p>The subscriber normally gets the result or the failure only after Locker has released the lock. But if an operator
 * in the method, such as {@code timeout}, abandons work that is still running, the subscriber gets the result after at
 * most 250 ms. The lock then stays held until the abandoned work ends.
 *
 * <h3>Statements during a rollback</h3>
 *
 * <p>When a call loses its lock or is cancelled, its R2DBC transaction rolls back. At that moment, another thread may
 * be about to send one of the method's statements.
 *
 * <p><b>Without a guard, that statement can reach the database after the rollback</b>, commit by itself, and overwrite
 * what the next holder has written. Spring has the same race without Locker. A suspending function that begins its own
 * transaction is safe, because its rollback waits until the function has ended.
 *
 * <p>With {@code guard = true}, the rollback undoes the statement, or Locker refuses the statement with a
 * {@code CancellationException}. That includes the rows of a batch. A transaction's {@code afterCompletion} callbacks
 * can still write after the rollback.
 *
 * <p>The guard ends with the transaction. Work that ignores the cancellation, such as a detached {@code subscribe()},
 * gets another connection if it asks for one after that, and runs without the guard.
 *
 * <h3>The body of a response</h3>
 *
 * <p>If a locked method returns a {@code ServerResponse} whose body is a publisher, the body runs only when WebFlux
 * writes the response. Locker keeps the lock until the body has been written. But the method's transaction has ended by
 * then, so {@code guard = true} does not protect what the body does.
 *
 * <p>A {@code WebFilter} or a filter of the route can shorten that hold:
 *
 * <ul>
 *   <li>If a filter delays the response for over 2 s, or makes a reactive call that needs the same lock, Locker
 *       releases the lock. It takes the lock again for the body, and logs a warning. Another holder may have run in
 *       between.
 *   <li>If a filter copies the body or a view's model into a new response, a plain {@code Mono}, {@code Flux} or
 *       {@code Flow} in it still runs under the lock. For a subtype, such as a sink or a {@code ConnectableFlux},
 *       Locker releases the lock after at most 2 s, even if that publisher still runs.
 * </ul>
 *
 * <h3>The transaction of a thread</h3>
 *
 * <p>A thread that is inside a JDBC or JPA transaction may subscribe to a reactive {@code @Locked} method. Whether the
 * lock then stays held until that transaction ends depends on how the thread subscribes:
 *
 * <table class="striped">
 *   <caption>How long a transaction keeps the lock</caption>
 *   <tr><th>The thread<th>The lock is held
 *   <tr><td>waits for the result, as with {@code block()} or {@code runBlocking}, even through a circuit breaker or a
 *           bulkhead of Resilience4j
 *       <td>until the transaction ends
 *   <tr><td>calls {@code toFuture()}<td>until the transaction ends
 *   <tr><td>calls {@code subscribe()}, with or without callbacks
 *       <td>only until the subscription ends, even if the thread waits for a callback
 *   <tr><td>publishes an event to a locked listener, or subscribes through {@code cache()}, {@code share()} or your own
 *           {@code Subscriber}
 *       <td>until the transaction ends, if the lock was free. If the call had to wait, rely on the lock only until the
 *           subscription ends
 * </table>
 *
 * <p>In two cases, the lock is held only until the call ends, whatever the table says:
 *
 * <ul>
 *   <li>The caller is a coroutine that has left the transaction's thread, as with {@code withContext(Dispatchers.IO)}.
 *   <li>The call takes half of a semaphore's permits or fewer, such as 1 of 10.
 * </ul>
 *
 * <p>If the transaction keeps the lock, any {@code maxHold} must cover the rest of the transaction. If {@code maxHold}
 * passes sooner, the hold is lost, and the transaction rolls back. Later calls for that lock in the same transaction
 * share the hold, so {@code holdAtLeast} neither delays them nor makes them skip.
 *
 * <h3>Threads</h3>
 *
 * <p>The thread on which a method starts decides which thread-local values it sees, and whether it is in its caller's
 * JDBC or JPA transaction. The first row that applies to a call names that thread.
 *
 * <table class="striped">
 *   <caption>The thread on which a method starts</caption>
 *   <tr><th>Situation<th>The method starts on
 *   <tr><td>The method is suspending or returns a {@code Flow}, and its caller has a dispatcher
 *       <td>that dispatcher, with the caller's coroutine context
 *   <tr><td>The method is a suspending handler of Spring MVC<td>the request's thread, which waits for the lock
 *   <tr><td>The method is a listener, and the lock is free<td>the thread that calls the listener
 *   <tr><td>The caller waits for the result, as with {@code block()}, in a servlet request or a transaction, and the
 *           lock is free
 *       <td>the caller's thread
 *   <tr><td>Any other call, such as one that has waited for its lock, or one through {@code subscribe()} or
 *           {@code toFuture()}
 *       <td>one of Locker's threads, on which the method may block. That thread has only the thread-local values that
 *           Reactor's automatic context propagation carries
 * </table>
 *
 * <p>In a coroutine, you can call {@code CurrentHolds} anywhere. A method that returns a {@code Mono} or a {@code Flux}
 * must call {@code CurrentHolds} directly in its body, and not in the lambda of an operator.
 *
 * <h3>Limiting the wait</h3>
 *
 * <p>If you call {@code block(Duration)} in a servlet request or a transaction, and the backend does not respond, the
 * call can take longer than that duration. Reactor starts its timer only after the backend has answered Locker's
 * request for the lock. To limit the whole call, use the {@code timeout} operator, as in
 * {@code ship(order).timeout(Duration.ofSeconds(5)).block()}. This call ends on time, and the method still starts on
 * the caller's thread if its lock is free. The limit covers both the wait for the lock and the method's work. When the
 * limit has passed, Reactor cancels the call.
 *
 * <h3>Sharing a hold</h3>
 *
 * <p>A reactive call may ask for a lock that its caller already holds, because the caller is a reactive method with the
 * same lock, or because an earlier call in the same transaction took it. What happens depends on what the new call asks
 * for:
 *
 * <table class="striped">
 *   <caption>A call for a lock that its caller holds</caption>
 *   <tr><th>The new call asks for<th>What happens
 *   <tr><td>the same or a weaker mode, or no more permits than the hold has
 *       <td>It shares the hold. Calls that run in parallel take turns, and each waits at most its {@code waitTime}.
 *           Calls in the mode {@code SHARED} run at the same time
 *   <tr><td>more permits than the hold has<td>It acquires all its permits from the backend, in addition to the hold
 *   <tr><td>a stronger mode that conflicts with the hold, such as {@code EXCLUSIVE} inside {@code SHARED}
 *       <td>It fails with an {@code IllegalStateException}, because it would wait for itself
 * </table>
 *
 * <p>In a JDBC or JPA transaction, two more rules apply:
 *
 * <ul>
 *   <li>If a blocking {@code @Locked} method has returned, and the transaction still has its lock, a reactive call
 *       shares that hold, provided that the thread waits for the call's result, as with {@code block()}.
 *   <li>If the transaction has a weaker hold only from reactive calls that have ended, a call for a stronger mode does
 *       not fail. Locker releases the weaker hold, and acquires the stronger one, so another holder may run in between.
 * </ul>
 *
 * <h3>Warnings</h3>
 *
 * <p>Locker warns once for each method if it sees one of these risks. The warning names the remedy.
 *
 * <ul>
 *   <li>A call is cancelled outside a transaction, so a write that is on its way may arrive after the release. You can
 *       ignore this warning if the method makes all its writes in transactions.
 *   <li>The method returns an event stream in a {@code ServerResponse}, which holds the lock for as long as it runs.
 *   <li>A method's JDBC or JPA writes may be outside the intended transaction, because the method is suspending, or has
 *       waited for its lock and so runs on another thread.
 *   <li>The method's result contains a stream, a publisher or an unfinished future, whose work may run after the
 *       release. Locker checks that for blocking methods too.
 * </ul>
 *
 * <h2>Connections</h2>
 *
 * <p>With {@code locker.use}, the starter keeps the locks in a database that the application already has.
 *
 * <p>When the application context is stopped, as Spring does with cached test contexts, Locker closes its connections,
 * and opens them again at the next call. If the application holds or awaits a lock at that time, Locker stays
 * connected.
 *
 * <h3>With {@code locker.use=data-source}</h3>
 *
 * <p>Depending on the pool, Locker opens a few connections of its own, or reserves some of the pool's.
 *
 * <ul>
 *   <li>{@code locker.options} accepts {@code connections}. On PostgreSQL and MySQL it also accepts {@code look-again}
 *       and {@code max-grant-pause}, and on PostgreSQL {@code listen}. They mean the same as in the backend's address.
 *   <li>{@code locker.options.store=portable} selects the portable table.
 *   <li>If the database is an H2 in memory, each instance has its own locks, and excludes no other instance.
 *   <li>With an {@code AbstractRoutingDataSource}, the locks of all tenants are in one database: the one that the
 *       router chooses for a thread that has no tenant. So give the router a default target, unless it already has a
 *       rule for such threads.
 *   <li>If any other kind of {@code DataSource} chooses the database or the login by the current thread, set
 *       {@code locker.at} instead of {@code locker.use}, so that all callers use the same locks.
 * </ul>
 *
 * <h3>With {@code locker.use=mongo}</h3>
 *
 * <p>Locker uses the application's synchronous {@code MongoClient} and its pool, and keeps the locks in the database
 * that Spring Data uses. If the application has no Spring Data, or has a {@code MongoDatabaseFactory} of its own, name
 * the database in {@code locker.options.database}. {@code locker.use=mongo} needs Spring Boot 3.5 or later.
 *
 * <h3>With {@code locker.use=redis}</h3>
 *
 * <p>Locker opens connections of its own. It takes the hosts, the login, the database and the SSL bundle from the
 * application's {@code LettuceConnectionFactory} or {@code JedisConnectionFactory}, and also uses Lettuce's credentials
 * provider. {@code locker.options} accepts the parameters of a Redis address, spelled as in
 * {@code locker.options.allow-eviction}.
 *
 * <p>If your code gives Jedis its own {@code SSLSocketFactory} or a {@code JedisClientConfigBuilderCustomizer}, Locker
 * cannot read the resulting settings. Set {@code locker.at} instead of {@code locker.use}.
 *
 * <h3>With {@code locker.use=r2dbc}</h3>
 *
 * <p>Locker opens the PostgreSQL or MySQL backend on a few JDBC connections of its own. {@code locker.namespace} is the
 * schema on PostgreSQL, and the prefix of the tables on MySQL and MariaDB.
 *
 * <p>Locker takes the database's host and login from one of two places:
 *
 * <ul>
 *   <li>If Spring Boot has built the application's only or primary {@code ConnectionFactory}, Locker uses that
 *       factory's settings, including connection details, customizers and {@code r2dbc:pool:} URLs.
 *   <li>If you have built the factory yourself, set {@code spring.r2dbc.url} too, or declare an
 *       {@code R2dbcConnectionDetails} bean.
 * </ul>
 *
 * <p>In {@code locker.options}, you can add any parameter of the backend's address. Locker treats the R2DBC options as
 * follows:
 *
 * <table class="striped">
 *   <caption>The options of R2DBC</caption>
 *   <tr><th>R2DBC options<th>What Locker does with them
 *   <tr><td>one or more hosts, port, user, password, database
 *       <td>It uses them. Among several hosts, it looks for the primary
 *   <tr><td>{@code r2dbcs:}, {@code ssl}, {@code sslMode}
 *       <td>It uses the same level of TLS as R2DBC does. Both take any value of {@code ssl} other than {@code true} as
 *           off, so {@code ssl=require} gives no TLS, and Locker warns of it
 *   <tr><td>{@code sslRootCert}, {@code sslCa}, {@code serverSslCert}, {@code sslCert}, {@code sslKey},
 *           {@code clientSslCert}, {@code clientSslKey}
 *       <td>It uses them if they name files that are not inside a jar. With a client certificate, Locker always
 *           verifies the server's certificate
 *   <tr><td>PostgreSQL's {@code options}, {@code channelBinding}, {@code sslNegotiation}
 *       <td>It passes them to the JDBC driver
 *   <tr><td>MySQL's and MariaDB's {@code tlsVersion}, {@code tlsProtocol}, {@code allowPublicKeyRetrieval},
 *           {@code rsaPublicKey}, {@code cachingRsaPublicKey}, {@code restrictedAuth}, {@code createDatabaseIfNotExist}
 *       <td>It passes them to the JDBC driver
 *   <tr><td>a Unix socket, a TLS tunnel, an encrypted key, {@code sslContextBuilderCustomizer},
 *           {@code sslHostnameVerifier}, {@code pamOtherPwd}, a user or password that the program computes
 *       <td>It cannot use them, so the application does not start, and the message names the option. Set
 *           {@code locker.at} instead
 *   <tr><td>all others, such as pool sizes, timeouts and {@code schema}<td>It ignores them
 * </table>
 *
 * <h2>Shutdown</h2>
 *
 * <p>Before any bean is destroyed, Locker waits for the running locked calls, for at most
 * {@code locker.shutdown-timeout}. A call that outlasts that time keeps its lock, but not all its beans. Spring then
 * closes connection factories such as that of Redis, the executors, the beans with locked methods, and the beans that
 * use those. A destroy method can stop the call if it belongs to one of those beans, and Locker waits up to 5 s more
 * for such a call.
 *
 * <p>Spring waits for its schedulers and executors for up to {@code spring.lifecycle.timeout-per-shutdown-phase}, 30 s
 * by default. That wait overlaps with Locker's. But Spring waits separately for web requests, so a request that hangs
 * can add that time again. After Locker's first wait, Spring interrupts the threads of its schedulers and executors.
 *
 * <p>These cases are special:
 *
 * <ul>
 *   <li>A call that only waits for its lock does not delay the shutdown. It fails when the client closes.
 *   <li>A call that begins after the first wait keeps its lock too, but Spring may destroy the beans that it uses.
 *   <li>With {@code locker.use}, Locker can neither renew nor release a lock once Spring has closed that connection.
 *   <li>If a locked method itself closes the context or calls {@code System.exit}, Locker does not wait for that
 *       method, and releases its lock.
 *   <li>If you declare your own {@code Locker} bean, Locker closes it after the last call, unless it has
 *       {@code destroyMethod = ""}.
 * </ul>
 *
 * <h2>What the starter changes in an application</h2>
 *
 * <p>Besides declaring its own beans, the starter for Spring Boot adds proxies and hooks to your application, and reads
 * or replaces some private fields of other libraries. Use this list to review the starter, or to trace a conflict with
 * another library. You need not configure any of the changes, which are tested with Spring Boot 3.5 and 4.2.
 *
 * <table class="striped">
 *   <caption>Proxies, hooks and private fields</caption>
 *   <tr><th>Kind<th>Change<th>When<th>Why
 *   <tr><td>proxy
 *       <td>adds advice to the bean's proxy, or creates a proxy
 *       <td>a bean has a locked method
 *       <td>to take the lock
 *   <tr><td>hook
 *       <td>registers a {@code TransactionSynchronization}
 *       <td>a transaction contains a locked call, a call of {@code LeaderGuard}, or a Reactor subscription in an
 *           application that has reactive locked methods
 *       <td>to keep the lock until the commit
 *   <tr><td>hook
 *       <td>sets Reactor's {@code Hooks.onLastOperator}, for the whole JVM
 *       <td>while any open application context has a reactive locked method
 *       <td>to keep the lock until the transactions and flows that a locked call begins have ended
 *   <tr><td>hook
 *       <td>sets Reactor's {@code Schedulers.onScheduleHook}, for the whole JVM
 *       <td>while any open application context has a reactive locked method
 *       <td>to keep the lock while the tasks of a locked call run
 *   <tr><td>private field
 *       <td>reads {@code blockedThread} of the coroutine that {@code runBlocking} creates
 *       <td>a locked coroutine is called inside {@code runBlocking}
 *       <td>to find the transaction of the blocked thread
 *   <tr><td>hook
 *       <td>adds a {@code WebFilter}
 *       <td>WebFlux is present
 *       <td>to release the lock of a response that is never written
 *   <tr><td>proxy
 *       <td>wraps a {@code ServerResponse} and its body
 *       <td>a locked method returns a response whose body is not a plain value
 *       <td>to write the body under the lock
 *   <tr><td>private field
 *       <td>reads {@code writeFunction} of a {@code ServerResponse}
 *       <td>a locked method returns a {@code ServerResponse}
 *       <td>to recognize a response without a body
 *   <tr><td>hook
 *       <td>adds argument resolvers, and a {@code HandlerAdapter} that comes before Spring MVC's own
 *       <td>Spring MVC or WebFlux is present
 *       <td>to pass the {@code Hold} to a handler, and to lock before binding
 *   <tr><td>private field
 *       <td>replaces {@code ServletRequestAttributes.request}
 *       <td>Locker receives a request's body before it takes the handler's lock
 *       <td>to keep that body readable
 *   <tr><td>hook
 *       <td>adds listeners for Hibernate's inserts and updates
 *       <td>the application context has a locked method
 *       <td>to tell a Hibernate session's own writes from those of others
 *   <tr><td>hook
 *       <td>adds listeners for Hibernate's loads and flushes
 *       <td>from the first call that checks entities
 *       <td>to see which entities a locked method uses
 *   <tr><td>private field
 *       <td>replaces {@code EntityManagerHolder.entityManager} with a proxy
 *       <td>during a call that checks entities
 *       <td>to see the results of queries
 *   <tr><td>call
 *       <td>calls {@code clearCache()} on the thread's MyBatis sessions
 *       <td>before a locked method starts, unless it shares the hold of an outer call
 *       <td>so that the method reads current rows
 *   <tr><td>private fields
 *       <td>reads the {@code executor} of a MyBatis session, through {@code Plugin.target} and
 *           {@code CachingExecutor.delegate}, and completes its {@code deferredLoads}
 *       <td>before it clears that cache
 *       <td>so that a call from a {@code ResultHandler} does not break circular nested selects
 *   <tr><td>proxy
 *       <td>wraps the R2DBC connection of a transaction, with its statements and results
 *       <td>a reactive method has {@code guard = true}
 *       <td>to keep late statements from following the rollback
 *   <tr><td>hook
 *       <td>adds a configurer for the listeners of Kafka, RabbitMQ or JMS
 *       <td>that library is present
 *       <td>to find the listeners that are {@code @Locked}
 *   <tr><td>proxy, private fields
 *       <td>wraps the registry of listener endpoints, and reads each endpoint's {@code bean}, {@code method},
 *           {@code methods}, {@code id} and {@code errorHandler}
 *       <td>a listener is locked
 *       <td>to find the endpoint of that listener
 *   <tr><td>generated class, private fields
 *       <td>generates an interface and a proxy in the listener's package, and replaces the endpoint's {@code method}
 *           and {@code messageHandlerMethodFactory}
 *       <td>a listener has a {@code Hold} or {@code FencingToken} parameter without {@code @Header}
 *       <td>so that Spring does not try to fill that parameter from the message
 *   <tr><td>hook
 *       <td>wraps the scheduler of {@code @Scheduled}
 *       <td>the application context has a {@code @LockedJob}
 *       <td>to learn the tick of each run
 *   <tr><td>thread
 *       <td>starts a thread that is not a daemon
 *       <td>the application context has a {@code @WhileLeader} method
 *       <td>to keep the JVM running until the context is closed
 *   <tr><td>hook
 *       <td>lets Spring destroy the executors and the beans with locked methods first
 *       <td>a locked method outlasts {@code locker.shutdown-timeout}
 *       <td>to stop the method while it still has the other beans
 *   <tr><td>hook
 *       <td>closes a {@code Locker} bean in place of Spring
 *       <td>the context shuts down
 *       <td>so that a running method keeps its lock
 *   <tr><td>private field
 *       <td>reads {@code LettuceConnectionFactory.configuration}
 *       <td>{@code locker.use=redis} with Lettuce
 *       <td>to find the Redis servers
 * </table>
 *
 * <p>Do not remove Locker's hooks from Reactor, as {@code Hooks.resetOnLastOperator()} does if you call it without a
 * key. Without the hooks, a cancelled call could release its lock before its work has ended.
 */
@NullMarked
package io.locker.spring;

import org.jspecify.annotations.NullMarked;
