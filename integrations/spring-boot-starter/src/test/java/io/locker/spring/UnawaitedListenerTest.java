package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** No thread awaits the result of an event listener, whatever its operators are. */
@Tag("ci")
class UnawaitedListenerTest {
    @AutoClose
    private final TestApplication application = new TestApplication(Stock.class, Events.class);

    private final Stock stock = application.bean(Stock.class);
    private final TransactionTemplate transaction =
            new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

    record Sold(Mono<String> work) {}

    record Events(ApplicationEventPublisher publisher) {
        @EventListener
        public Mono<Void> on(Sold event) {
            return event.work().then();
        }
    }

    static class Stock {
        @Locked("#{#name}")
        public Mono<String> take(String name) {
            return Mono.just(name);
        }
    }

    @Test
    void aListenerBehindACircuitBreakerIsPartOfNoDeadlock() throws Exception {
        Phaser bothHold = new Phaser(2);
        CompletableFuture<String> listener = new CompletableFuture<>();
        CompletableFuture<String> other = new CompletableFuture<>();
        DaemonThreads.start(
                "other",
                () -> transaction.executeWithoutResult(status -> {
                    stock.take("customer").block(Await.SOON);
                    bothHold.arriveAndAwaitAdvance();
                    stock.take("order")
                            .doOnError(other::completeExceptionally)
                            .doOnNext(other::complete)
                            .block();
                }));

        transaction.executeWithoutResult(status -> {
            stock.take("order").block(Await.SOON);
            bothHold.arriveAndAwaitAdvance();
            Mono<String> work = stock.take("customer")
                    .doOnError(listener::completeExceptionally)
                    .doOnNext(listener::complete);
            application.bean(Events.class).publisher().publishEvent(new Sold(PassingOperator.after(work)));
            Await.always(Duration.ofSeconds(3), "both wait", () -> !listener.isDone() && !other.isDone());
        });

        assertThat(List.of(Await.get(listener), Await.get(other))).containsExactly("customer", "order");
    }
}
