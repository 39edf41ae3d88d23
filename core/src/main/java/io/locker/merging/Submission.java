package io.locker.merging;

import io.locker.api.OperationId;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One operation of this client, from its submission until its caller has the answer or has left. */
final class Submission {
    private final OperationId id;
    private final String text;
    private final MergeWorkerConfig work;
    private final boolean hasLimit;
    private final CompletableFuture<OperationOutcome> answer = new CompletableFuture<>();

    /** Whether a claim that carries it is in progress. Guarded by the mutex of its queue. */
    boolean sent;
    /** Whether a worker may have seen it. Guarded by the mutex of its queue. */
    boolean maybeApplied;
    /** The failure after which it is being retried. */
    volatile @Nullable RuntimeException lastFailure;

    Submission(OperationId id, String text, MergeWorkerConfig work, boolean hasLimit) {
        this.id = id;
        this.text = text;
        this.work = work;
        this.hasLimit = hasLimit;
    }

    OperationId id() {
        return id;
    }

    String text() {
        return text;
    }

    MergeWorkerConfig work() {
        return work;
    }

    /** Returns whether its caller waits for a limited time, which includes the time to reach the backend. */
    boolean hasLimit() {
        return hasLimit;
    }

    /** Completes on a thread that other callers need, so the program's stages must run on another. */
    CompletableFuture<OperationOutcome> answer() {
        return answer;
    }
}
