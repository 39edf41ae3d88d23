package io.locker.kotlin

import io.locker.api.DistributedLock.LockedAction
import io.locker.test.LockerExtension
import io.locker.test.TestLocker
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith

/** Kotlin's scope function `run`, and the method of the same name that takes the lock. */
@ExtendWith(LockerExtension::class)
class ScopeFunctionTest(private val locks: TestLocker) {
    private val lock = locks.locker().lock("a")

    @Test
    fun aPlainLambdaCallsTheScopeFunction() {
        assertEquals("a", lock.run { name().value() })
        assertFalse(lock.run { locks.isLocked("a") })
    }

    @Test
    fun aTypeArgumentOrALockedActionTakesTheLock() {
        val locked = mutableListOf<Boolean>()
        lock.run<Exception> { locked += locks.isLocked("a") }
        lock.run<Exception> { hold -> locked += hold.isValid }
        lock.run(LockedAction<Exception> { locked += locks.isLocked("a") })
        assertEquals(listOf(true, true, true), locked)
    }
}
