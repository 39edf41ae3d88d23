package io.locker.spring;

import static io.locker.spring.OnBusy.SKIP;

import io.locker.api.Hold;
import java.time.Duration;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionSynchronization;
import reactor.core.publisher.Mono;

/** The right lines that the guides show beside wrong ones. They are compiled, and not run. */
@SuppressWarnings("NullAway.Init") // the fields stand for injected beans
abstract class Snippets {

    interface Stock {
        void addOne(String name);
    }

    interface Order {}

    Stock stock;

    abstract Mono<Void> ship(Order order);

    void passAnId() {
        // region pass-id
        stock.addOne("pen");
        // endregion
    }

    // region name-by-id
    @Locked("basket/#{#id}")
    // endregion
    abstract void add(int id);

    // region warm-up
    @Scheduled(fixedDelay = Long.MAX_VALUE)
    @Locked(value = "warm-up", onBusy = SKIP)
    // endregion
    abstract void warmUp();

    // region blocking-listener
    void onOrder(Order order) {
        ship(order).block();
    }
    // endregion

    void shipInTime(Order order) {
        // region limited-block
        ship(order).timeout(Duration.ofSeconds(5)).block();
        // endregion
    }

    record Release(Hold hold) implements TransactionSynchronization {
        @Override
        // region after-completion
        public void afterCompletion(int status) {
            hold.close();
        }
        // endregion
    }
}
