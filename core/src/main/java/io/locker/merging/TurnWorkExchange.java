package io.locker.merging;

import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.merging.WorkClaimSender.Turn;
import io.locker.spi.TimeSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a turn makes to the backend: it sends results to waiting claims, and reads what waits next.
 *
 * <p>One such exchange may run in the background, so that the worker need not be idle during its round trips. Requests
 * never overlap each other. Only the turn's thread calls these methods.
 */
final class TurnWorkExchange {
    private static final long RETRY_PAUSE = 50_000_000L;

    private final Turn turn;
    private final WorkClaimSender claims;

    /** Completes with the waiting work; null once that has been taken. */
    private @Nullable CompletableFuture<Map<String, String>> exchange;

    TurnWorkExchange(Turn turn, WorkClaimSender claims) {
        this.turn = turn;
        this.claims = claims;
    }

    /** Sends results, and says whether the backend has confirmed the hold. */
    boolean settle(Map<String, String> results) {
        finish();
        return settleWhileValid(results);
    }

    /** Begins an exchange. Without results, one that has begun before is enough. */
    void settleInBackground(Map<String, String> results) {
        if (results.isEmpty() && exchange != null) {
            return;
        }
        finish();
        exchange = CompletableFuture.supplyAsync(
                () -> results.isEmpty() || settleWhileValid(results) ? read() : Map.of(), claims.workers());
    }

    /** The work that waits, by claim. */
    Map<String, String> waiting() {
        CompletableFuture<Map<String, String>> begun = exchange;
        exchange = null;
        return begun == null ? read() : claims.join(begun);
    }

    /** The same, or nothing if an exchange needs more than so many nanoseconds of real time to end. */
    Map<String, String> waitingWithin(long nanos) {
        TimeSource real = claims.threadTime();
        return exchange == null || real.await(real.nanos() + nanos, exchange) ? waiting() : Map.of();
    }

    /** Waits until no request is under way. */
    void finish() {
        if (exchange != null) {
            Map<String, String> unused = waiting();
        }
    }

    /** What cannot be read now waits for the next turn. */
    private Map<String, String> read() {
        try {
            return turn.waiting();
        } catch (LockException e) {
            return Map.of();
        }
    }

    /** Sending results twice does no harm. */
    private boolean settleWhileValid(Map<String, String> results) {
        while (turn.hold().isValid()) {
            try {
                turn.settle(results);
                return true;
            } catch (LockLostException | IllegalStateException e) {
                return false;
            } catch (LockException e) {
                TimeSource time = claims.time();
                boolean unused =
                        time.await(time.nanos() + RETRY_PAUSE, turn.hold().lost());
            }
        }
        return false;
    }
}
