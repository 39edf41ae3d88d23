package io.locker.kotlin

import io.locker.api.LockLostException
import io.locker.test.LockerExtension
import io.locker.test.TestLocker
import io.locker.testkit.Await
import java.util.concurrent.CountDownLatch
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart.UNDISPATCHED
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertInstanceOf
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith

@ExtendWith(LockerExtension::class)
class WithLockTest(private val locks: TestLocker) {
    private val lock = locks.locker().lock("a")

    @Test
    fun coroutinesOfOneThreadExcludeEachOther() {
        var count = 0
        runBlocking {
            repeat(50) { launch { lock.withLock { count = count.also { yield() } + 1 } } }
        }
        assertEquals(50, count)
    }

    @Test
    fun withoutADispatcherNothingRunsOnTheCallbackThread() {
        val other = locks.holdElsewhere("a")
        val threads = mutableListOf<String>()
        runBlocking(Dispatchers.Unconfined) {
            launch(start = UNDISPATCHED) {
                lock.withLock { threads += Thread.currentThread().name }
                threads += Thread.currentThread().name
            }
            other.close()
        }
        assertEquals(listOf(false, false), threads.map { it.startsWith("locker-") })
    }

    @Test
    fun cancellationReleasesTheHold() = runBlocking {
        val inside = CompletableDeferred<Unit>()
        val job = launch {
            lock.withLock {
                inside.complete(Unit)
                awaitCancellation()
            }
        }
        inside.await()
        job.cancelAndJoin()
        assertFalse(locks.isLocked("a"))
    }

    @Test
    fun aGrantThatRacesWithTheCancellationIsReleased() = runBlocking {
        val other = locks.holdElsewhere("a")
        val job = launch(start = UNDISPATCHED) { lock.withLock { error("It was cancelled.") } }
        other.close()
        Await.until("the grant") { locks.isLocked("a") } // blocks the only thread on which the job could go on
        job.cancelAndJoin()
        Await.until("the release") { !locks.isLocked("a") }
    }

    @Test
    fun theFailureOfAnActionThatLostItsLockIsTheCause() {
        val lost = assertThrows(LockLostException::class.java) {
            runBlocking {
                lock.withLock {
                    locks.breakLock("a")
                    throw ArithmeticException()
                }
            }
        }
        assertInstanceOf(ArithmeticException::class.java, lost.cause)
    }

    @Test
    fun aBlockedCallbackDoesNotDelayTheCancellation() {
        val cancelled = CountDownLatch(1)
        locks.locker().lock("other").acquire().lost().thenRun { cancelled.await() }
        assertThrows(LockLostException::class.java) {
            runBlocking {
                lock.withLock {
                    try {
                        locks.breakLock("other")
                        locks.breakLock("a")
                        awaitCancellation()
                    } finally {
                        cancelled.countDown()
                    }
                }
            }
        }
    }

    @Test
    fun aLossIsThrownWhetherTheActionSuspendsOrNot() {
        for (suspends in listOf(true, false)) {
            assertThrows(LockLostException::class.java) {
                runBlocking {
                    lock.withLock {
                        locks.breakLock("a")
                        if (suspends) awaitCancellation()
                    }
                }
            }
        }
    }
}
