package io.locker.spring;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.TestProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.blockhound.BlockHound;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** BlockHound and Reactor's hooks change their whole JVM, so this watches a program of its own. */
@Tag("ci")
class EventLoopTest {

    @Test
    void noCallBlocksAnEventLoopAndTheHooksGoWithTheLastContext() {
        List<String> options = List.of("-XX:TieredStopAtLevel=1", "-XX:+AllowRedefinitionToAddDeleteMethods");
        String output = TestProcess.java(options, Program.class)
                .run(Duration.ofMinutes(4))
                .requireSuccess();
        assertThat(output).contains("control=true blocked=0", "hooks=[0, 2, 2, 0, 2]");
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

    static class BlockingStock {
        @Locked("a")
        public void sell() {}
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

            countHooks();
            AnnotationConfigApplicationContext context = start(Stock.class);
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

        private static AnnotationConfigApplicationContext start(Class<?> bean) {
            AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
            context.registerBean(Locker.class, () -> Locker.open("memory:"));
            context.register(ReactiveTransactionTest.Transactions.class, bean, LockerAutoConfiguration.class);
            context.refresh();
            return context;
        }

        private static void countHooks() {
            List<Long> counts = new ArrayList<>();
            start(BlockingStock.class);
            counts.add(hooks());
            List<AnnotationConfigApplicationContext> contexts = List.of(start(Stock.class), start(Stock.class));
            counts.add(hooks());
            for (AnnotationConfigApplicationContext context : contexts) {
                context.close();
                counts.add(hooks());
            }
            start(Stock.class);
            counts.add(hooks());
            System.out.println("hooks=" + counts);
        }

        /** Reactor has no public way to list its hooks. */
        private static long hooks() {
            return Stream.of(
                            ReflectionTestUtils.getField(Hooks.class, "onLastOperatorHooks"),
                            ReflectionTestUtils.getField(Schedulers.class, "onScheduleHooks"))
                    .flatMap(hooks -> hooks instanceof Map<?, ?> byKey ? byKey.keySet().stream() : Stream.empty())
                    .filter(key -> key.toString().startsWith("io.locker"))
                    .count();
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
