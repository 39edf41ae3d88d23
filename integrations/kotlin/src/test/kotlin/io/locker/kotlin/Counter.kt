package io.locker.kotlin

import io.locker.api.Hold
import io.locker.spring.Locked
import io.r2dbc.spi.ConnectionFactory
import java.util.concurrent.CompletableFuture
import javax.sql.DataSource
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.reactor.awaitSingle
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.scheduling.annotation.Async
import org.springframework.transaction.annotation.Transactional
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono

/** One increment in each style of call. It reads and writes apart, so only the lock keeps the count exact. */
open class Counter(source: DataSource, connections: ConnectionFactory, private val witness: Witness) {
    private val jdbc = JdbcTemplate(source)
    private val database = DatabaseClient.create(connections)

    @Locked(value = LOCK, guard = true)
    @Transactional("jdbc")
    open fun blocking(hold: Hold?): Int = incrementWithJdbc(hold)

    @Async
    @Locked(value = LOCK, guard = true)
    @Transactional("jdbc")
    open fun future(hold: Hold?): CompletableFuture<Int> = CompletableFuture.completedFuture(incrementWithJdbc(hold))

    @Locked(value = LOCK, guard = true)
    @Transactional("r2dbc")
    open fun mono(hold: Hold?): Mono<Int> = incrementWithReactor(hold)

    @Locked(value = LOCK, guard = true)
    @Transactional("r2dbc")
    open fun flux(hold: Hold?): Flux<Int> = incrementWithReactor(hold).flux()

    @Locked(value = LOCK, guard = true)
    @Transactional("r2dbc")
    open suspend fun suspending(hold: Hold?): Int = incrementInCoroutine(hold)

    @Locked(value = LOCK, guard = true)
    @Transactional("r2dbc")
    open fun cold(hold: Hold?): Flow<Int> = flow { emit(incrementInCoroutine(hold)) }

    private fun incrementWithJdbc(hold: Hold?): Int {
        witness.start(hold)
        val value = jdbc.queryForObject(READ, Int::class.java)!!
        witness.pass(Point.AFTER_READ)
        return jdbc.update(write(value + 1)).also { witness.pass(Point.AFTER_WRITE) }
    }

    private fun incrementWithReactor(hold: Hold?): Mono<Int> = Mono.fromRunnable<Int> { witness.start(hold) }
        .then(read())
        .doOnNext { witness.pass(Point.AFTER_READ) }
        .flatMap(::store)
        .doOnNext { witness.pass(Point.AFTER_WRITE) }

    private suspend fun incrementInCoroutine(hold: Hold?): Int {
        witness.start(hold)
        val value = read().awaitSingle()
        witness.pass(Point.AFTER_READ)
        return store(value).awaitSingle().also { witness.pass(Point.AFTER_WRITE) }
    }

    private fun read() = database.sql(READ).map { row -> row.get(0) as Int }.one()

    private fun store(read: Int) = database.sql(write(read + 1)).then().thenReturn(1)

    companion object {
        const val LOCK = "counter"
        const val READ = "select n from counter"

        /** Each increment also leaves a row, against which the counter is compared. */
        fun write(value: Int) = "with added as (insert into increments default values) update counter set n = $value"
    }
}
