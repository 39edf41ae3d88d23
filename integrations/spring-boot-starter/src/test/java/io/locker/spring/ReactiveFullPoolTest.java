package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockLostException;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The application has filled Reactor's shared pool, as blocking waiters for a lock can. */
@Isolated
class ReactiveFullPoolTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Stock.class);

    private final Semaphore gate = new Semaphore(0);

    static class Stock {
        @Locked("a")
        public Mono<String> reserve(Mono<String> work) {
            return work;
        }
    }

    @BeforeEach
    void fillThePool() {
        for (int i = 0; i < Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE; i++) {
            Schedulers.boundedElastic().schedule(gate::acquireUninterruptibly);
        }
    }

    @AfterEach
    void emptyThePool() {
        gate.release(Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE);
    }

    @Test
    void aGrantAResultAndALossStillArrive() {
        Stock stock = application.bean(Stock.class);
        assertThat(stock.reserve(Mono.just("done")).block(Await.SOON)).isEqualTo("done");

        Mono<String> breaking = Mono.fromRunnable(
                        () -> application.bean(TestLocker.class).breakLock("a"))
                .then(Mono.never());
        assertThatThrownBy(() -> stock.reserve(breaking).block(Await.SOON)).isInstanceOf(LockLostException.class);
    }
}
