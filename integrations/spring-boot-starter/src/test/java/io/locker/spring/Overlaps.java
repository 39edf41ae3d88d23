package io.locker.spring;

import static java.time.Duration.ofMillis;

import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Mono;

/** Reactive work that notes how many of its subscriptions run at once. */
final class Overlaps {
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();

    Mono<String> work() {
        return Mono.fromRunnable(() -> most.accumulateAndGet(running.incrementAndGet(), Math::max))
                .then(Mono.delay(ofMillis(10)))
                .map(tick -> "running=" + running.decrementAndGet());
    }

    int most() {
        return most.get();
    }
}
