package io.locker.kotlin

import io.locker.Locker
import io.locker.api.LockLostException
import io.locker.spring.boot.LockerAutoConfiguration
import io.locker.testkit.Await
import io.locker.testsupport.Repetitions
import io.locker.testsupport.server.PostgresLaunchConfig
import io.locker.testsupport.server.TestServers
import io.r2dbc.spi.ConnectionFactories
import java.util.UUID
import java.util.concurrent.CompletableFuture
import java.util.concurrent.Executor
import java.util.concurrent.TimeoutException
import java.util.function.Supplier
import kotlin.concurrent.thread
import kotlin.random.Random
import kotlinx.coroutines.reactor.asFlux
import kotlinx.coroutines.reactor.mono
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.AfterAll
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.TestInstance
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.Arguments
import org.junit.jupiter.params.provider.MethodSource
import org.springframework.context.annotation.AnnotationConfigApplicationContext
import org.springframework.context.support.GenericApplicationContext
import org.springframework.core.env.MapPropertySource
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.DriverManagerDataSource
import org.springframework.scheduling.annotation.EnableAsync
import org.springframework.transaction.annotation.EnableTransactionManagement
import reactor.core.publisher.Mono
import reactor.core.publisher.Sinks
import reactor.core.scheduler.Schedulers

/** Runs each style of call against each ending on PostgreSQL, while another client waits to increment too. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StylesAndEndingsTest {
    private val server = TestServers.own(PostgresLaunchConfig.PLAIN)
    private val source = DriverManagerDataSource("jdbc:postgresql://127.0.0.1:${server.port()}/postgres?user=postgres")
    private val connections = ConnectionFactories.get("r2dbc:postgresql://postgres@127.0.0.1:${server.port()}/postgres")
    private val jdbc = JdbcTemplate(source).apply { execute(SCHEMA) }

    enum class Style(val call: (Counter) -> Mono<Int>) {
        BLOCKING({ Mono.fromFuture(CompletableFuture.supplyAsync({ it.blocking(null) }, NEW_THREAD)) }),
        FUTURE({ Mono.fromFuture(it.future(null)) }),
        MONO({ it.mono(null) }),
        FLUX({ it.flux(null).single() }),
        SUSPEND({ mono { it.suspending(null) } }),
        FLOW({ it.cold(null).asFlux().single() }),
    }

    /** How a call ends, and the last point at which that can happen. */
    enum class Ending(val last: Point) {
        SUCCESS(Point.BEFORE_READ),
        ERROR(Point.AFTER_WRITE),
        CANCELLATION(Point.COMMITTING),
        TIMEOUT(Point.COMMITTING),
        LOSS(Point.AFTER_WRITE),
        SHUTDOWN(Point.COMMITTING),
    }

    @EnableAsync
    @EnableTransactionManagement
    open class Features

    @AfterAll
    fun stopServer() = server.close()

    /** Each pair gets its last point, and others by the seed. */
    fun cases(): List<Arguments> {
        val seed = Repetitions.firstSeed()
        val random = Random(seed)
        return Style.entries.flatMap { style ->
            Ending.entries.flatMap { ending ->
                val earlier = Point.entries.filter { it < ending.last }.shuffled(random).take(Repetitions.of(0, 1, 3))
                (earlier + ending.last).map { Arguments.of(style, ending, it, seed) }
            }
        }
    }

    @ParameterizedTest(name = "{0} {1} at {2}, seed {3}")
    @MethodSource("cases")
    fun theWorkAndItsTransactionEndBeforeTheLock(style: Style, ending: Ending, point: Point, seed: Long) {
        jdbc.execute("truncate increments; update counter set n = 0; drop table if exists locker_guard")
        val address = "memory:${UUID.randomUUID()}"
        Locker.open(address).use { other ->
            val witness = Witness(other, point)
            start(address, witness).use { context ->
                val rival = witness.hold.thenRunAsync({ incrementAs(other) }, NEW_THREAD)
                val failure = run(context, other, style, ending)
                Await.get(rival)
                judge(witness, ending, failure, "seed=$seed")
            }
            Await.until("the lock is free") { other.lock(Counter.LOCK).inspect().isFree }
        }
    }

    private fun incrementAs(client: Locker) = client.lock(Counter.LOCK).acquire().use {
        jdbc.update(Counter.write(number(Counter.READ) + 1))
    }

    private fun number(query: String): Int = jdbc.queryForObject(query, Int::class.java)!!

    /** Returns the failure that the caller sees. */
    private fun run(context: GenericApplicationContext, other: Locker, style: Style, ending: Ending): Throwable? {
        val witness = context.getBean(Witness::class.java)
        val signal = Sinks.one<Int>()
        val closer = thread(start = false) { context.close() }
        witness.action = {
            Await.until("the rival waits") { other.lock(Counter.LOCK).inspect().waiters().isNotEmpty() }
            when (ending) {
                Ending.SUCCESS -> {}
                Ending.ERROR -> throw ArithmeticException()
                Ending.CANCELLATION, Ending.TIMEOUT -> signal.tryEmitValue(0)
                Ending.LOSS -> {
                    other.lock(Counter.LOCK).breakHolds("a test")
                    Await.loss(witness.hold.join())
                }
                Ending.SHUTDOWN -> {
                    closer.start()
                    Await.until("the shutdown waits") { closer.state == Thread.State.TIMED_WAITING }
                }
            }
        }
        val counter = context.getBean(Counter::class.java)
        val call = Mono.defer { style.call(counter) }.subscribeOn(Schedulers.boundedElastic())
        val stop = signal.asMono()
        val ended = if (ending == Ending.TIMEOUT) call.timeout(stop) else call.takeUntilOther(stop)
        val failure = Await.get(ended.toFuture().handle { _, failure -> listOfNotNull(failure) }).firstOrNull()
        closer.join()
        return failure
    }

    /** The one checker for all cases. */
    private fun judge(witness: Witness, ending: Ending, failure: Throwable?, seed: String) {
        val end = Await.get(witness.end)
        if (ending == Ending.LOSS) {
            assertThat(end).describedAs(seed).isEqualTo(Point.ROLLED_BACK)
        } else {
            assertThat(witness.unlocked).describedAs("the points outside of the hold; $seed").isEmpty()
        }
        assertThat(witness.late).describedAs("the points after the transaction; $seed").isEmpty()
        val expected = if (end == Point.COMMITTED) 2 else 1
        assertThat(number("select count(*) from increments")).isEqualTo(expected)
        assertThat(number(Counter.READ)).describedAs(seed).isEqualTo(expected)
        when (ending) {
            Ending.SUCCESS, Ending.SHUTDOWN -> assertThat(listOf(end, failure)).containsExactly(Point.COMMITTED, null)
            Ending.ERROR -> assertThat(failure).isInstanceOf(ArithmeticException::class.java)
            Ending.TIMEOUT -> assertThat(failure).isInstanceOf(TimeoutException::class.java)
            Ending.LOSS -> assertThat(failure).isInstanceOf(LockLostException::class.java)
            Ending.CANCELLATION -> assertThat(failure).isNull()
        }
    }

    private fun start(address: String, witness: Witness) = AnnotationConfigApplicationContext().apply {
        environment.propertySources.addFirst(MapPropertySource("test", mapOf("locker.shutdown-timeout" to "10m")))
        registerBean(Locker::class.java, Supplier { Locker.open(address) })
        registerBean(Witness::class.java, Supplier { witness })
        registerBean(Counter::class.java, Supplier { Counter(source, connections, witness) })
        registerBean("jdbc", WitnessedJdbc::class.java, Supplier { WitnessedJdbc(source) { listOf(witness) } })
        registerBean("r2dbc", WitnessedR2dbc::class.java, Supplier { WitnessedR2dbc(connections) { listOf(witness) } })
        register(Features::class.java, LockerAutoConfiguration::class.java)
        refresh()
    }

    private companion object {
        val NEW_THREAD = Executor { task -> Thread(task).start() }

        /** The trigger makes each commit last, as a slow disk does. */
        const val SCHEMA = """
            create table counter as select 0 as n;
            create table increments (id serial);
            create function nap() returns trigger language plpgsql as 'begin perform pg_sleep(0.03); return null; end';
            create constraint trigger nap after insert on increments initially deferred
                for each row execute function nap()"""
    }
}
