package io.locker.kotlin

import io.locker.Locker
import io.locker.api.FencingToken
import io.locker.api.Hold
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList

/** A place in a call. Each statement and each commit lies between two of them. */
enum class Point { BEFORE_READ, AFTER_READ, AFTER_WRITE, COMMITTING, COMMITTED, ROLLED_BACK }

/** Asks another client who holds the lock at each point of one call, and may act at one of those points. */
class Witness(private val other: Locker, private val actsAt: Point?, private val lock: String = Counter.LOCK) {
    /** The points that the call passed without its lock. */
    val unlocked: MutableList<Point> = CopyOnWriteArrayList()

    /** The points that the call passed after its transaction had ended. */
    val late: MutableList<Point> = CopyOnWriteArrayList()
    val hold = CompletableFuture<Hold>()

    /** Completes with the point at which the transaction ended. */
    val end = CompletableFuture<Point>()

    /** The token of the hold under which the call began. */
    @Volatile
    var token: FencingToken? = null
        private set

    @Volatile
    var action: () -> Unit = {}

    /** Begins a call. One that has no parameter for its hold is taken to have that of the present holder. */
    fun start(own: Hold?) {
        token = own?.token() ?: holders().singleOrNull()
        hold.complete(own)
        pass(Point.BEFORE_READ)
    }

    fun pass(point: Point) {
        if (holders() != listOf(token)) {
            unlocked += point
        }
        if (end.isDone) {
            late += point
        }
        if (point >= Point.COMMITTED) {
            end.complete(point)
        }
        if (point == actsAt) {
            action()
        }
    }

    private fun holders() = other.lock(lock).inspect().holders().map { it.token() }
}
