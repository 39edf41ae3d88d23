package io.locker.views;

import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tells a thread of an election to end, also while it pauses. Each pause waits for a future of its own: a single one
 * would keep something of every pause for as long as the thread lives.
 */
final class PollLoopStopSignal {
    private final TimeSource time;
    private volatile boolean given;
    private volatile CompletableFuture<@Nullable Void> pause = CompletableFuture.completedFuture(null);

    PollLoopStopSignal(TimeSource time) {
        this.time = time;
    }

    boolean isGiven() {
        return given;
    }

    void give() {
        given = true;
        pause.complete(null);
    }

    /** Waits for a time, or until the signal is given. For one thread only. */
    void pause(Duration longest) {
        CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
        pause = begun;
        if (!given) {
            boolean unused = time.await(time.nanos() + longest.toNanos(), begun);
        }
    }
}
