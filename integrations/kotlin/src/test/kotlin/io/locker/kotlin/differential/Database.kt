package io.locker.kotlin.differential

import com.zaxxer.hikari.HikariDataSource
import io.locker.guards.jdbc.JdbcGuard
import io.locker.kotlin.Witness
import io.locker.kotlin.WitnessedJdbc
import io.locker.kotlin.WitnessedR2dbc
import io.locker.testsupport.server.PostgresLaunchConfig
import io.locker.testsupport.server.TestServers
import io.r2dbc.pool.ConnectionPool
import io.r2dbc.spi.ConnectionFactories
import java.util.concurrent.CopyOnWriteArrayList
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.transaction.reactive.TransactionContext
import org.springframework.transaction.support.TransactionSynchronizationManager
import reactor.core.publisher.Mono

/**
 * A PostgreSQL in which each attempt writes a row. The write returns the token that the guard has noted, as the same
 * transaction sees it, and makes the attempt's witness one of that transaction.
 */
class Database : AutoCloseable {
    private val server = TestServers.own(PostgresLaunchConfig.PLAIN)
    private val address = "127.0.0.1:${server.port()}/postgres"
    private val source = HikariDataSource().apply { jdbcUrl = "jdbc:postgresql://$address?user=postgres" }
    private val pool = ConnectionFactories.get("r2dbc:pool:postgresql://postgres@$address") as ConnectionPool
    private val jdbc = JdbcTemplate(source)
    private val r2dbc = DatabaseClient.create(pool)
    private val open = CopyOnWriteArrayList<Write>()

    val jdbcTransactions = WitnessedJdbc(source, ::witnessesOf)
    val r2dbcTransactions = WitnessedR2dbc(pool, ::witnessesOf)

    private class Write(val call: Call, val connection: Any, val witness: Witness)

    init {
        jdbc.execute("create table writes (call int, attempt int, primary key (call, attempt))")
        source.connection.use { JdbcGuard().createTable(it) }
    }

    fun writeWithJdbc(call: Call, attempt: Int, witness: Witness): Long {
        join(call, TransactionSynchronizationManager.getResource(source), witness)
        return jdbc.queryForObject(insert(call, attempt), Long::class.java)!!
    }

    fun writeWithR2dbc(call: Call, attempt: Int, witness: Witness): Mono<Long> = Mono.deferContextual { context ->
        val transaction = context.getOrDefault<TransactionContext>(TransactionContext::class.java, null)
        join(call, transaction?.resources?.get(pool), witness)
        r2dbc.sql(insert(call, attempt)).map { row -> row.get(0) as Long }.one()
    }

    private fun insert(call: Call, attempt: Int) = "insert into writes values (${call.id}, $attempt)" +
        " returning (select coalesce(max(token), 0) from ${JdbcGuard.TABLE} where resource like '% ${call.lock}')"

    private fun join(call: Call, connection: Any?, witness: Witness) {
        val write = Write(call, connection ?: return, witness)
        open += write
        witness.end.thenRun { open -= write }
    }

    private fun witnessesOf(connection: Any) = open.filter { it.connection === connection }.map { it.witness }

    /** Returns whether all transactions in which a call has written have ended. */
    fun isIdle(call: Call) = open.none { it.call === call }

    /** Removes and returns the attempts of a call that have committed. */
    fun takeWrites(id: String) =
        jdbc.queryForList("delete from writes where call = $id returning attempt").map { it["attempt"] as Int }.sorted()

    override fun close() {
        pool.dispose()
        source.close()
        server.close()
    }
}
