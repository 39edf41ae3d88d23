package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.spi.SwapResult;
import io.locker.testkit.Await;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.Set;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;

/** The base class for tests of faults on a single server. */
abstract class RedisFaultTestBase {
    static final LockName NAME = new LockName("orders/42");

    /** The timeout for a request that is expected to time out. */
    static final Duration SHORT = Duration.ofMillis(1_500);

    /** The timeout for a server that responds. */
    static final Duration LONG = Duration.ofSeconds(20);

    /** The time limit for a failure that should be reported immediately. */
    static final Duration AT_ONCE = Duration.ofSeconds(5);

    private TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);

    @AfterEach
    void endServer() {
        server.close();
    }

    final void useServer(String... options) {
        server.close();
        server = TestServers.own(RedisLaunchConfig.PLAIN.with(options));
    }

    final StoreBackend open() {
        return RedisTestStore.open(server.url(), LONG);
    }

    /** Loads the client's classes first, which on a busy machine takes longer than the short timeout. */
    final StoreBackend openShort() {
        open().close();
        return RedisTestStore.open(server.url(), SHORT);
    }

    final StoreBackend open(String login) {
        return RedisTestStore.open("redis://" + login + "@127.0.0.1:" + server.port(), LONG);
    }

    final void configure(String... args) {
        try (RedisConsole console = RedisConsole.of(server.url())) {
            console.ask(args);
        }
    }

    static SwapResult take(StoreBackend store) {
        return store.compareAndSet(new Swap(NAME, 0, "held", Taken.NOTHING, Set.of()));
    }

    static AbstractThrowableAssert<?, ? extends Throwable> nothingChanged(ThrowingCallable call) {
        Throwable failure = catchThrowable(call);
        // A server that should have answered was too slow.
        if (failure instanceof OutcomeUnknownException unanswered) {
            throw unanswered;
        }
        return assertThat(failure).isInstanceOf(BackendUnavailableException.class);
    }

    /** Asserts that the server refuses a call, even after the brief period of retries. */
    static AbstractThrowableAssert<?, ? extends Throwable> refused(ThrowingCallable call) {
        Throwable failure = catchThrowable(call);
        if (failure instanceof LockException unanswered && !(failure.getCause() instanceof RedisErrorReplyException)) {
            throw unanswered;
        }
        return assertThat(failure).isInstanceOf(BackendUnavailableException.class);
    }

    static AbstractThrowableAssert<?, ? extends Throwable> unknown(ThrowingCallable call) {
        return assertThatThrownBy(call).isInstanceOf(OutcomeUnknownException.class);
    }

    static Duration timed(Duration atMost, String what, Runnable work) {
        long begin = System.nanoTime();
        work.run();
        return Await.inTime(begin, atMost, what);
    }

    final TestServer server() {
        return server;
    }
}
