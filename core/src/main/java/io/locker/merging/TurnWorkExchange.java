package io.locker.merging;

import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.internal.failure.Backoff;
import io.locker.internal.failure.RetryPolicy;
import io.locker.internal.payload.SharedResult;
import io.locker.internal.payload.TextSize;
import io.locker.merging.WorkClaimSender.Turn;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a turn makes to the backend: it sends results to waiting claims, and reads what waits next.
 *
 * <p>One such exchange may run in the background, so that the worker need not be idle during its round trips. Requests
 * never overlap each other. Only the turn's thread calls these methods.
 *
 * <p>From the third round of a turn, a second thread sends the results and reads new claims. If a batch took 4 ms or
 * more, the worker waits for that thread before it starts the next, for up to a quarter of the batch's duration. If it
 * always waited, it would be idle during every round trip, and serving other processes less often would multiply their
 * latency.
 */
final class TurnWorkExchange {
    private static final Backoff BACKOFF = Backoff.ofMillis(20, 500);

    /** The maximum size of a claim id and the text around a result. */
    private static final int BYTES_PER_CLAIM = 80;

    private final WorkerPool pool;
    private final boolean isFlight;
    private final Turn turn;
    private final WorkClaimSender claims;

    /** Completes with the waiting work; null once that has been taken. */
    private @Nullable CompletableFuture<Map<String, String>> exchange;

    TurnWorkExchange(Turn turn, MergeContext context, boolean isFlight) {
        this.turn = turn;
        this.isFlight = isFlight;
        claims = context.claims();
        pool = context.pool();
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
                () -> results.isEmpty() || settleWhileValid(results) ? read() : Map.of(), pool::executeOrRun);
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
            waiting();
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

    boolean fitsOneRequest(Map<String, String> results) {
        return split(results).size() == 1;
    }

    /** Splits results into requests that the backend accepts. There is always at least one. */
    private List<Map<String, String>> split(Map<String, String> results) {
        WorkClaimSender.Limits limits = claims.limits();
        List<Map<String, String>> parts = new ArrayList<>();
        Map<String, String> part = new LinkedHashMap<>();
        Set<String> shared = new HashSet<>();
        long bytes = 0;
        for (Map.Entry<String, String> entry : results.entrySet()) {
            String text = entry.getValue();
            boolean isReference = limits.sharesResults() && SharedResult.isMarked(text) && !shared.add(text);
            int size = isReference ? 0 : BYTES_PER_CLAIM + TextSize.escapedBytes(text);
            if (!part.isEmpty() && size > 0 && bytes + size > limits.resultBytes()) {
                parts.add(part);
                part = new LinkedHashMap<>();
                bytes = 0;
            }
            part.put(entry.getKey(), text);
            bytes += size;
        }
        parts.add(part);
        return parts;
    }

    private boolean settleWhileValid(Map<String, String> results) {
        return split(results).stream().allMatch(this::deliver);
    }

    /** Sends results, and smaller requests if the backend refuses them. Returns false if the hold is lost. */
    private boolean deliver(Map<String, String> results) {
        Delivery delivery = send(results);
        if (delivery == Delivery.REFUSED && results.size() > 1) {
            return results.entrySet().stream().allMatch(one -> deliver(Map.of(one.getKey(), one.getValue())));
        }
        // A client that gets no result does the work itself. That suits a computation, but would repeat an operation.
        if (delivery == Delivery.REFUSED && !isFlight && !results.isEmpty()) {
            Map<String, String> notices = new HashMap<>(results);
            notices.replaceAll((claim, text) -> undeliverable(text));
            delivery = send(notices);
        }
        return delivery != Delivery.HOLD_LOST;
    }

    private static String undeliverable(String outcomes) {
        OperationOutcome notice = OperationOutcome.unknown("The backend refused the result.");
        return WorkFormat.encodeOutcomes(
                Collections.nCopies(WorkFormat.outcomes(outcomes).size(), notice), 0);
    }

    private enum Delivery {
        SENT,
        REFUSED,
        HOLD_LOST
    }

    /**
     * Retries during an outage, and while unread results fill a store's document. Sending results twice does no harm.
     */
    private Delivery send(Map<String, String> results) {
        for (int failures = 1; turn.hold().isValid(); failures++) {
            try {
                turn.settle(results);
                return Delivery.SENT;
            } catch (LockLostException | IllegalStateException e) {
                return Delivery.HOLD_LOST;
            } catch (LockException e) {
                if (!RetryPolicy.mayPass(e)) {
                    return Delivery.REFUSED;
                }
                TimeSource time = claims.time();
                time.await(time.nanos() + BACKOFF.delay(failures), turn.hold().lost());
            }
        }
        return Delivery.HOLD_LOST;
    }
}
