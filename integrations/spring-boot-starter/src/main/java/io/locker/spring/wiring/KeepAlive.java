package io.locker.spring.wiring;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Keeps the JVM running until a context has closed, which Locker's other threads, being daemons, do not. */
final class KeepAlive {
    /** A leader that has closed the context may be about to call {@code System.exit} with a status of its own. */
    private static final Duration TIME_TO_EXIT = Duration.ofSeconds(2);

    private KeepAlive() {}

    /** Takes a future that the closing thread completes. */
    static void until(CompletableFuture<?> closed) {
        CompletableFuture<Thread> closer = closed.thenApply(_ -> Thread.currentThread());
        Thread.ofPlatform().name("locker-keep-alive").daemon(false).start(() -> awaitEndOf(closer.join()));
    }

    private static void awaitEndOf(Thread closer) {
        try {
            if (closer.isDaemon()) {
                closer.join(TIME_TO_EXIT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
