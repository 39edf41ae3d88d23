package io.locker.kotlin

import io.locker.Locker
import io.locker.api.DistributedLock
import io.locker.api.FencingToken
import io.locker.api.Hold
import io.locker.spring.Locked
import kotlinx.coroutines.runBlocking
import org.springframework.messaging.handler.annotation.Header
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.transaction.reactive.executeAndAwait

/** The Kotlin that the guides show, without their wrong lines. It is compiled, and not run. */
internal object Snippets {

    interface Order

    interface Orders {
        suspend fun ship(id: String, token: FencingToken)
    }

    interface Stock {
        suspend fun save(item: String)

        suspend fun restock(hold: Hold?)
    }

    abstract class WithoutSpring(private val lock: DistributedLock) {
        abstract fun sell(): Int

        suspend fun ship(locker: Locker, orders: Orders) {
            // region with-lock
            locker.lock("orders/42").withLock { hold ->
                orders.ship("42", hold.token())
            }
            // endregion
        }

        suspend fun lockAround(transactions: TransactionalOperator) {
            // region around
            lock.withLock { transactions.executeAndAwait { sell() } }
            // endregion
        }

        fun outsideACoroutine() {
            // region call
            lock.call { hold -> sell() }
            // endregion
        }
    }

    abstract class Seats {
        abstract suspend fun countSold(show: Int): Int

        abstract suspend fun recordSale(show: Int, seat: Int): Int

        // region sell
        @Locked("show/#{#show}")
        @Transactional
        suspend fun sell(show: Int): Int = recordSale(show, countSold(show) + 1)
        // endregion
    }

    abstract class ReturnsItsWork {
        abstract suspend fun restock()

        // region returned
        @Locked("stock") suspend fun right() = restock()
        // endregion
    }

    class UndoesACancelledWrite(private val stock: Stock, private val item: String) {
        // region cancelled
        @Locked("stock") @Transactional suspend fun right() = stock.save(item)
        // endregion
    }

    class PassesItsHoldOn(private val other: Stock) {
        // region blocking
        @Locked("stock") fun right(hold: Hold?) = runBlocking { other.restock(hold) }
        // endregion
    }

    interface Listener {
        // region header
        suspend fun onOrder(order: Order, @Header(required = false) hold: Hold?)
        // endregion
    }
}
