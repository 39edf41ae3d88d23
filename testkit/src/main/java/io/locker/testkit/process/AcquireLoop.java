package io.locker.testkit.process;

import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.OutcomeUnknownException;
import io.locker.testkit.resource.MappedTokenRegister;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Two threads that take one lock as fast as they can. They fail if a valid hold does not have the greatest token. */
final class AcquireLoop {
    private final DistributedLock lock;
    private final MappedTokenRegister shared;
    private final List<CompletableFuture<Void>> threads;
    private volatile boolean stopped;

    /** Starts the threads. */
    AcquireLoop(DistributedLock lock, MappedTokenRegister shared) {
        this.lock = lock;
        this.shared = shared;
        threads = Stream.of("loop-1", "loop-2")
                .map(name -> CompletableFuture.runAsync(this::run, task -> new Thread(task, name).start()))
                .toList();
    }

    private void run() {
        while (!stopped) {
            try (Hold hold = lock.acquire()) {
                long token = hold.token().value();
                boolean alone = shared.raiseTo(token) && shared.greatest() == token;
                // Validity comes last: a hold that is valid now was valid when it met the other token.
                if (!alone && hold.isValid()) {
                    throw new IllegalStateException(
                            "A hold was still valid after a later token was issued. hold=" + hold);
                }
            } catch (LockLostException | BackendUnavailableException | OutcomeUnknownException expected) {
                // Tests freeze this process past its lease, also in the middle of a request.
            } catch (InterruptedException e) {
                throw new IllegalStateException("The loop was interrupted.", e);
            }
        }
    }

    /** Waits for the threads to end, and returns {@code clean} or why one failed. */
    String stop() {
        stopped = true;
        return CompletableFuture.allOf(threads.toArray(CompletableFuture<?>[]::new))
                .handle((nothing, failure) -> failure == null ? "clean" : failure.toString())
                .join();
    }
}
