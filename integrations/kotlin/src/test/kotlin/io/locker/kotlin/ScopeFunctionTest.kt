package io.locker.kotlin

import io.locker.api.DistributedLock
import io.locker.api.DistributedLock.LockedAction
import io.locker.api.DistributedSemaphore
import io.locker.api.MultiLock
import io.locker.test.LockerExtension
import io.locker.test.TestLocker
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith

/** Locker's method `run`, which hides Kotlin's scope function of the same name. */
@ExtendWith(LockerExtension::class)
class ScopeFunctionTest(private val locks: TestLocker) {
    private val lock: DistributedLock = locks.locker().lock("a")
    private val all: MultiLock = locks.locker().all("a", "b")
    private val semaphore: DistributedSemaphore = locks.locker().semaphore("a", 2)

    /** A member with the usual priority wins, so `lock.run { }` fails to compile for lack of its type argument. */
    @Test
    fun theMethodRunDoesNotYieldToTheScopeFunction() {
        for (type in listOf(DistributedLock::class.java, MultiLock::class.java, DistributedSemaphore::class.java)) {
            val classFile = type.getResource(type.simpleName + ".class")!!.readText(Charsets.ISO_8859_1)
            assertFalse("LowPriorityInOverloadResolution" in classFile, type.name)
            assertEquals(1, type.methods.count { it.name == "run" && it.parameterCount == 1 }, type.name)
        }
    }

    @Test
    fun aMultiLockAndASemaphoreHaveTheMethodToo() {
        val locked = mutableListOf<Boolean>()
        all.run<Exception> { locked += locks.isLocked("b") }
        semaphore.run<Exception> { locked += locks.isLocked("a") }
        assertEquals(listOf(true, true), locked)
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
