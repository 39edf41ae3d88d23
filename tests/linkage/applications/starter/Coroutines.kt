package program

import io.locker.Locker
import io.locker.spring.Locked
import io.locker.spring.LockedJob
import java.util.concurrent.CompletableFuture
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.single
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.yield
import org.springframework.context.ApplicationContext
import org.springframework.context.annotation.Configuration
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Component

/** A suspending function and a flow. */
@Configuration(proxyBeanMethods = false)
class Coroutines : Style {
    @Component
    open class Service(private val locker: Locker) {
        @Locked("suspending")
        open suspend fun suspending(): String {
            yield()
            return Expect.stateOf(locker, "suspending")
        }

        @Locked("flow") open fun flowing(): Flow<String> = flow { emit(Expect.stateOf(locker, "flow")) }
    }

    override fun check(context: ApplicationContext) {
        val service = context.getBean(Service::class.java)
        Expect.equal("held", runBlocking { service.suspending() })
        Expect.equal("held", runBlocking { service.flowing().single() })
    }
}

private val firstRun = CompletableFuture<String>()

/** A job that is a suspending function. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class SuspendingJob : Style {
    @Component
    open class Service(private val locker: Locker) {
        @Scheduled(fixedDelayString = "PT1H")
        @LockedJob("suspending-job")
        open suspend fun job() {
            firstRun.complete(Expect.stateOf(locker, "suspending-job"))
        }
    }

    override fun check(context: ApplicationContext) = Expect.equal("held", Expect.resultOf(firstRun))
}
