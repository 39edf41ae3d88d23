package io.locker.kotlin

import io.locker.Locker
import io.locker.api.CommittedDespiteLossException
import io.locker.api.JobState
import io.locker.api.LockLostException
import io.locker.spring.Locked
import io.locker.spring.LockedJob
import io.locker.spring.boot.LockerAutoConfiguration
import io.locker.test.TestLocker
import io.locker.testkit.Await
import io.locker.testsupport.server.PostgresLaunchConfig
import io.locker.testsupport.server.TestServers
import io.r2dbc.spi.ConnectionFactories
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CountDownLatch
import java.util.concurrent.atomic.AtomicReference
import java.util.function.Supplier
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.reactor.asFlux
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.mono
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.BeforeEach
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestInstance
import org.junit.jupiter.api.parallel.Execution
import org.junit.jupiter.api.parallel.ExecutionMode
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.springframework.context.annotation.AnnotationConfigApplicationContext
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.DataSourceTransactionManager
import org.springframework.jdbc.datasource.DriverManagerDataSource
import org.springframework.r2dbc.connection.R2dbcTransactionManager
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.transaction.TransactionSystemException
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronization as ReactiveSynchronization
import org.springframework.transaction.reactive.TransactionSynchronizationManager as ReactiveSynchronizations
import org.springframework.transaction.support.AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER
import org.springframework.transaction.support.DefaultTransactionStatus
import org.springframework.transaction.support.TransactionSynchronization
import org.springframework.transaction.support.TransactionSynchronizationManager
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import reactor.core.scheduler.Schedulers

/** Loses the lock around a commit on PostgreSQL, under a caller that retries after a `LockLostException`. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class LossAroundCommitTest {
    private val server = TestServers.own(PostgresLaunchConfig.PLAIN)
    private val source = DriverManagerDataSource("jdbc:postgresql://127.0.0.1:${server.port()}/postgres?user=postgres")
    private val connections = ConnectionFactories.get("r2dbc:postgresql://postgres@127.0.0.1:${server.port()}/postgres")
    private val jdbc = JdbcTemplate(source).apply { execute("create table ledger (id serial)") }
    private val locks = TestLocker()
    private val plan = AtomicReference<Pair<Moment, () -> Unit>?>()
    private var attempts = 0

    private val context = AnnotationConfigApplicationContext().apply {
        registerBean(Locker::class.java, Supplier { locks.locker() }, { it.destroyMethodName = "" })
        registerBean("jdbc", DataSourceTransactionManager::class.java, Supplier { JdbcTransactions() })
        registerBean("unseen", DataSourceTransactionManager::class.java, Supplier {
            JdbcTransactions().apply { transactionSynchronization = SYNCHRONIZATION_NEVER }
        })
        registerBean("r2dbc", R2dbcTransactionManager::class.java, Supplier { R2dbcTransactions() })
        registerBean(Bank::class.java, Supplier { Bank(Ledger()) })
        register(Transactions::class.java, LockerAutoConfiguration::class.java)
        refresh()
    }
    private val bank = context.getBean(Bank::class.java)

    enum class Moment { BEFORE_COMMIT, COMMITTING, ANSWERING, AFTER_COMMIT }

    enum class Style(val plain: (Bank) -> Mono<String>, val guarded: (Bank) -> Mono<String>) {
        BLOCKING({ Mono.just(it.blocking()) }, { Mono.just(it.guardedBlocking()) }),
        JOB({ Mono.just(it.job()) }, { Mono.just(it.guardedJob()) }),
        MONO({ it.single() }, { it.guardedSingle() }),
        REACTIVE_JOB({ it.reactiveJob() }, { it.guardedReactiveJob() }),
        FLUX({ it.many().single() }, { it.guardedMany().single() }),
        SUSPEND({ mono { it.suspending() } }, { mono { it.guardedSuspending() } }),
        FLOW({ it.cold().asFlux().single() }, { it.guardedCold().asFlux().single() }),
    }

    @EnableTransactionManagement
    open class Transactions

    open class Bank(private val ledger: Ledger) {
        @Locked("a") @Transactional("jdbc")
        open fun blocking() = ledger.book()

        @Locked("a", guard = true) @Transactional("jdbc")
        open fun guardedBlocking() = ledger.book()

        @LockedJob("job") @Scheduled(cron = "-") @Transactional("jdbc")
        open fun job() = ledger.book()

        @LockedJob("guarded-job", guard = true) @Scheduled(cron = "-") @Transactional("jdbc")
        open fun guardedJob() = ledger.book()

        @Locked("a") @Transactional("r2dbc")
        open fun single() = ledger.bookReactively()

        @Locked("a", guard = true) @Transactional("r2dbc")
        open fun guardedSingle() = ledger.bookReactively()

        @LockedJob("reactive-job") @Scheduled(cron = "-") @Transactional("r2dbc")
        open fun reactiveJob() = ledger.bookReactively()

        @LockedJob("guarded-reactive-job", guard = true) @Scheduled(cron = "-") @Transactional("r2dbc")
        open fun guardedReactiveJob() = ledger.bookReactively()

        @Locked("a") @Transactional("r2dbc")
        open fun many(): Flux<String> = ledger.bookReactively().flux()

        @Locked("a", guard = true) @Transactional("r2dbc")
        open fun guardedMany(): Flux<String> = ledger.bookReactively().flux()

        @Locked("a") @Transactional("r2dbc")
        open suspend fun suspending(): String = ledger.bookReactively().awaitSingle()

        @Locked("a", guard = true) @Transactional("r2dbc")
        open suspend fun guardedSuspending(): String = ledger.bookReactively().awaitSingle()

        @Locked("a") @Transactional("r2dbc")
        open fun cold(): Flow<String> = flow { emit(ledger.bookReactively().awaitSingle()) }

        @Locked("a", guard = true) @Transactional("r2dbc")
        open fun guardedCold(): Flow<String> = flow { emit(ledger.bookReactively().awaitSingle()) }

        @Locked("a", guard = true) @Transactional("jdbc")
        open fun thenFuture(rest: CompletableFuture<String>) = rest.also { ledger.book() }

        @Locked("a") @Transactional("jdbc")
        open fun thenPublisher(rest: Mono<String>) = rest.also { ledger.book() }

        /** As with Kafka, JMS and RabbitMQ, the transaction calls no synchronizations. */
        @Locked("a") @Transactional("unseen") @Throws(InterruptedException::class)
        open fun unseen() = ledger.bookSilently()

        @Locked("outer")
        open fun around(inner: () -> String) = inner()
    }

    inner class Ledger {
        fun book(): String {
            TransactionSynchronizationManager.registerSynchronization(object : TransactionSynchronization {
                override fun afterCommit() = pass(Moment.AFTER_COMMIT)
            })
            return bookSilently()
        }

        fun bookSilently(): String {
            jdbc.update(INSERT)
            pass(Moment.BEFORE_COMMIT)
            return BOOKED
        }

        fun bookReactively(): Mono<String> = ReactiveSynchronizations.forCurrentTransaction()
            .doOnNext {
                it.registerSynchronization(object : ReactiveSynchronization {
                    override fun afterCommit() = passing(Moment.AFTER_COMMIT)
                })
            }
            .then(DatabaseClient.create(connections).sql(INSERT).then())
            .then(passing(Moment.BEFORE_COMMIT))
            .thenReturn(BOOKED)
    }

    private inner class JdbcTransactions : DataSourceTransactionManager(source) {
        override fun doCommit(status: DefaultTransactionStatus) {
            pass(Moment.COMMITTING)
            super.doCommit(status)
            pass(Moment.ANSWERING)
        }
    }

    private inner class R2dbcTransactions : R2dbcTransactionManager(connections) {
        override fun doCommit(manager: ReactiveSynchronizations, status: GenericReactiveTransaction) =
            passing(Moment.COMMITTING).then(super.doCommit(manager, status)).then(passing(Moment.ANSWERING))
    }

    private fun pass(moment: Moment) {
        plan.get()?.takeIf { it.first == moment && plan.compareAndSet(it, null) }?.second?.invoke()
    }

    private fun passing(moment: Moment) =
        Mono.fromRunnable<Void> { pass(moment) }.subscribeOn(Schedulers.boundedElastic())

    @BeforeEach
    fun emptyLedger() {
        jdbc.execute("delete from ledger")
        attempts = 0
    }

    @AfterAll
    fun stop() = server.use { locks.use { context.close() } }

    /** Returns the result or the failure. Like Spring's retry, it looks at the causes too. */
    private fun pay(call: (Bank) -> Mono<String>, moment: Moment, event: () -> Unit = locks::expireHolds): Any? {
        plan.set(moment to event)
        val payment = Mono.defer { call(bank.also { attempts++ }) }
            .onErrorResume({ failure -> generateSequence(failure) { it.cause }.any { it is LockLostException } }) {
                call(bank.also { attempts++ })
            }
        val outcome = Await.get(payment.toFuture().handle { result, failure -> result ?: failure })
        assertThat(plan.get()).describedAs("the event that has not happened").isNull()
        assertThat(jdbc.queryForObject("select count(*) from ledger", Int::class.java)).isOne()
        return outcome
    }

    @ParameterizedTest
    @EnumSource
    fun aLossBeforeTheCommitRollsBackAndTheRetryBooks(style: Style) {
        assertThat(pay(style.plain, Moment.BEFORE_COMMIT)).isEqualTo(BOOKED)
        assertThat(attempts).isEqualTo(2)
    }

    @ParameterizedTest
    @EnumSource
    fun aGuardDoesNotExcuseALossBeforeTheCommit(style: Style) {
        assertThat(pay(style.guarded, Moment.BEFORE_COMMIT)).isEqualTo(BOOKED)
        assertThat(attempts).isEqualTo(2)
    }

    @ParameterizedTest
    @EnumSource
    fun aLossDuringTheCommitSaysThatTheChangesAreSaved(style: Style) {
        assertThat(pay(style.plain, Moment.COMMITTING)).isInstanceOf(CommittedDespiteLossException::class.java)
    }

    @ParameterizedTest
    @EnumSource
    fun aGuardedCallReturnsDespiteALossDuringTheCommit(style: Style) {
        assertThat(pay(style.guarded, Moment.COMMITTING)).isEqualTo(BOOKED)
    }

    @ParameterizedTest
    @EnumSource
    fun aCallWhoseHoldOutlastedTheCommitReturns(style: Style) {
        assertThat(pay(style.plain, Moment.AFTER_COMMIT)).isEqualTo(BOOKED)
    }

    @ParameterizedTest
    @EnumSource
    fun aGuardedCallReturnsDespiteALossAfterTheCommit(style: Style) {
        assertThat(pay(style.guarded, Moment.AFTER_COMMIT)).isEqualTo(BOOKED)
    }

    @ParameterizedTest
    @EnumSource
    fun aCommitWithoutAnAnswerIsNotReportedAsRolledBack(style: Style) {
        val outcome = pay(style.plain, Moment.ANSWERING) {
            locks.expireHolds()
            throw TransactionSystemException("The connection broke.")
        }
        assertThat(outcome).isInstanceOf(TransactionSystemException::class.java)
    }

    /** A reactive transaction manager replaces the failure of a callback with an exception of its own. */
    @ParameterizedTest
    @EnumSource(names = ["BLOCKING", "JOB"])
    fun theLossThatACallbackThrowsDoesNotCauseARetry(style: Style) {
        val outcome = pay(style.guarded, Moment.AFTER_COMMIT) {
            locks.locker().lock("callback").acquire().also { locks.expireHolds() }.check()
        }
        assertThat(outcome).isInstanceOf(CommittedDespiteLossException::class.java)
        assertThat((outcome as Throwable).suppressed).hasAtLeastOneElementOfType(LockLostException::class.java)
    }

    @Test
    fun anInterruptRollsBackATransactionThatCommitsUnseen() {
        val outcome = pay({ Mono.just(it.unseen()) }, Moment.BEFORE_COMMIT) {
            locks.expireHolds()
            CountDownLatch(1).await()
        }
        assertThat(listOf(outcome, attempts)).containsExactly(BOOKED, 2)
    }

    @Test
    fun anUnseenCommitIsReportedToo() {
        assertThat(pay({ Mono.just(it.unseen()) }, Moment.COMMITTING))
            .isInstanceOf(CommittedDespiteLossException::class.java)
    }

    @Test
    fun aBreakMayHavePrecededTheCommit() {
        val outcome = pay(Style.BLOCKING.plain, Moment.AFTER_COMMIT) { locks.breakLock("a") }
        assertThat((outcome as CommittedDespiteLossException).result()).isEqualTo(BOOKED)
    }

    @Test
    fun anEnclosingCallDoesNotHideTheCommit() {
        assertThat(pay({ Mono.just(it.around(it::blocking)) }, Moment.COMMITTING))
            .isInstanceOf(CommittedDespiteLossException::class.java)
    }

    @Test
    fun theHistoryShowsAGuardedCommitAsASuccess() {
        pay(Style.JOB.guarded, Moment.COMMITTING)
        assertThat(locks.locker().job("guarded-job").inspect().runs().first().state()).isEqualTo(JobState.SUCCEEDED)
    }

    @Test
    fun aLossStillCancelsTheFutureThatFollowsACommit() {
        assertThat(pay({ Mono.fromFuture(it.thenFuture(CompletableFuture())) }, Moment.AFTER_COMMIT))
            .isInstanceOf(CommittedDespiteLossException::class.java)
    }

    @Test
    fun aLossStillCancelsThePublisherThatFollowsACommit() {
        assertThat(pay({ it.thenPublisher(Mono.never()) }, Moment.AFTER_COMMIT))
            .isInstanceOf(CommittedDespiteLossException::class.java)
    }

    private companion object {
        const val INSERT = "insert into ledger default values"
        const val BOOKED = "booked"
    }
}
