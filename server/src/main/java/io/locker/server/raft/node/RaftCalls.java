package io.locker.server.raft.node;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import io.locker.server.log.LogException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Converts the outcomes of calls to SOFAJRaft to futures and exceptions. */
public final class RaftCalls {
    private RaftCalls() {}

    /** Makes a call, and returns a future that fails with the given sentence unless the call succeeds. */
    public static CompletableFuture<Void> whenDone(String sentence, Consumer<Closure> move) {
        CompletableFuture<Void> future = new CompletableFuture<>();
        try {
            move.accept(status -> {
                if (status.isOk()) {
                    future.complete(null);
                } else {
                    future.completeExceptionally(failed(sentence, status));
                }
            });
        } catch (RuntimeException e) {
            future.completeExceptionally(new LogException(sentence + " why=\"" + e.getMessage() + "\"", e));
        }
        return future;
    }

    /** Returns the exception for a call that has failed. */
    public static LogException failed(String sentence, Status status) {
        return new LogException(sentence + " why=\"" + status.getErrorMsg() + "\" code=" + status.getRaftError(), null);
    }
}
