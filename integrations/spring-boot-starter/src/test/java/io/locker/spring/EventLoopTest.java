package io.locker.spring;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.TestProcess;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.blockhound.BlockHound;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** BlockHound changes its whole JVM, so it watches a program of its own. */
@Tag("ci")
class EventLoopTest {

    @Test
    void noCallBlocksAnEventLoop() {
        List<String> options = List.of("-XX:TieredStopAtLevel=1", "-XX:+AllowRedefinitionToAddDeleteMethods");
        String output = TestProcess.java(options, Program.class)
                .run(Duration.ofMinutes(4))
                .requireSuccess();
        assertThat(output).contains("control=true blocked=0");
    }

    static class Stock {
        @Locked("a/#{#id}")
        @Transactional
        public Mono<Object> sell(int id, Mono<Object> work) {
            return work;
        }

        @Locked(value = "a/#{#id}", waitTime = "5ms", onBusy = OnBusy.SKIP)
        public Mono<Object> look(int id, Mono<Object> work) {
            return work;
        }
    }

    /** Subscribes, works and cancels on threads that must not block, and counts what blocks there. */
    static final class Program {
        private static final Queue<Throwable> BLOCKED = new ConcurrentLinkedQueue<>();

        public static void main(String[] arguments) {
            BlockHound.install(
                    builder -> builder.blockingMethodCallback(call -> BLOCKED.add(new Throwable(call.toString()))));
            Mono.delay(ofMillis(1)).doOnNext(tick -> LockSupport.parkNanos(1)).block();
            boolean control = BLOCKED.poll() != null;
            BLOCKED.clear();

            AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
            context.registerBean(Locker.class, () -> Locker.open("memory:"));
            context.register(ReactiveTransactionTest.Transactions.class, Stock.class, LockerAutoConfiguration.class);
            context.refresh();
            Stock stock = context.getBean(Stock.class);
            TransactionalOperator transaction = TransactionalOperator.create(context.getBean(ManualTransactions.class));
            Mono<Object> work = Mono.delay(ofMillis(1)).map(tick -> Stream.of(tick));
            Flux.range(0, 300)
                    .flatMap(
                            i -> Mono.delay(ofMillis(i % 7)).then(Mono.defer(() -> call(stock, transaction, work, i))),
                            16)
                    .blockLast();

            BLOCKED.stream().limit(5).forEach(Throwable::printStackTrace);
            System.out.println("control=" + control + " blocked=" + BLOCKED.size());
            System.exit(0);
        }

        private static Mono<Object> call(
                Stock stock, TransactionalOperator transaction, Mono<Object> work, int number) {
            int id = number % 3;
            return switch (number % 5) {
                case 0 -> stock.sell(id, work);
                case 1 ->
                    stock.sell(
                            id,
                            Flux.merge(stock.look(id, work), stock.look(id, work))
                                    .then(work));
                case 2 ->
                    transaction.transactional(
                            stock.look(id, work).then(stock.sell(id, work)).then(work));
                case 3 -> stock.sell(id, Mono.never()).take(ofMillis(number % 40));
                default -> stock.look(id, Mono.never()).take(ofMillis(number % 40));
            };
        }
    }
}
