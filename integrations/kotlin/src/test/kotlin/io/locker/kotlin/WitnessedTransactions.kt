package io.locker.kotlin

import io.r2dbc.spi.ConnectionFactory
import javax.sql.DataSource
import org.springframework.jdbc.datasource.DataSourceTransactionManager
import org.springframework.r2dbc.connection.R2dbcTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import org.springframework.transaction.support.DefaultTransactionStatus
import org.springframework.transaction.support.TransactionSynchronizationManager.getResource
import reactor.core.publisher.Mono

/** Returns the witnesses of a transaction, which is known by the holder of its connection. */
typealias Witnesses = (connection: Any) -> List<Witness>

/** Shows the end of each JDBC transaction to its witnesses. */
class WitnessedJdbc(private val source: DataSource, private val witnesses: Witnesses) :
    DataSourceTransactionManager(source) {

    override fun doCommit(status: DefaultTransactionStatus) {
        pass(Point.COMMITTING)
        super.doCommit(status)
        pass(Point.COMMITTED)
    }

    override fun doRollback(status: DefaultTransactionStatus) {
        super.doRollback(status)
        pass(Point.ROLLED_BACK)
    }

    private fun pass(point: Point) = witnesses(getResource(source)!!).forEach { it.pass(point) }
}

/** Shows the end of each R2DBC transaction to its witnesses. */
class WitnessedR2dbc(private val connections: ConnectionFactory, private val witnesses: Witnesses) :
    R2dbcTransactionManager(connections) {

    override fun doCommit(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
        Mono.fromRunnable<Void> { pass(manager, Point.COMMITTING) }
            .then(super.doCommit(manager, status))
            .doOnSuccess { pass(manager, Point.COMMITTED) }

    override fun doRollback(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) =
        super.doRollback(manager, status).doOnSuccess { pass(manager, Point.ROLLED_BACK) }

    private fun pass(manager: TransactionSynchronizationManager, point: Point) =
        witnesses(manager.getResource(connections)!!).forEach { it.pass(point) }
}
