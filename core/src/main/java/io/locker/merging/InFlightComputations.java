package io.locker.merging;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Hold;
import io.locker.api.LockName;
import io.locker.api.MergeOptions;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The computations that callers of this client wait for. All callers of one name share one operation. */
final class InFlightComputations {
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Map<LockName, Flight> byName = new HashMap<>();

    /** One call of a single flight. Only a blocking call on a client with an executor has a mailbox. */
    record Caller(
            Callable<OperationOutcome> computation,
            @Nullable ClassLoader classLoader,
            Optional<Duration> maxRunTime,
            @Nullable CallerMailbox mailbox,
            CompletableFuture<OperationOutcome> answer) {}

    /** The callers that share an operation. A turn runs the computation of the first caller that still waits. */
    final class Flight implements MergeWorkerConfig.BatchWorker {
        private final LockName name;

        private final Set<Caller> callers = new LinkedHashSet<>();

        private @Nullable QueuedOperation operation;
        private volatile Caller computing;

        private Flight(LockName name, Caller first) {
            this.name = name;
            computing = first;
        }

        QueuedOperation operation() {
            return Objects.requireNonNull(operation);
        }

        @Override
        public void onTurn() {
            synchronized (mutex) {
                computing = callers.isEmpty() ? computing : callers.iterator().next();
            }
        }

        @Override
        public void launch(Runnable submit) {
            CallerMailbox mailbox = computing.mailbox();
            if (mailbox == null) {
                submit.run();
            } else {
                mailbox.post(submit);
            }
        }

        @Override
        public void apply(List<EncodedOperation> batch, Hold hold) throws Exception {
            batch.getFirst().settle(computing.computation().call());
        }

        @Override
        public @Nullable ClassLoader classLoader() {
            return computing.classLoader();
        }

        @Override
        public Optional<Duration> maxRunTime() {
            return computing.maxRunTime();
        }

        /** Running the same computation again would undo the break, so its caller fails. */
        @Override
        public void onBreak(String detail) {
            Caller caller = computing;
            leave(this, caller);
            caller.answer().complete(OperationOutcome.failure(detail));
        }
    }

    /** Adds a caller to the flight of a name, and submits an operation if there is no such flight. */
    Flight join(LockName name, Caller caller, Function<MergeWorkerConfig, QueuedOperation> submit) {
        synchronized (mutex) {
            Flight flight = byName.get(name);
            if (flight == null || flight.operation().submission().answer().isDone()) {
                flight = new Flight(name, caller);
                flight.operation = submit.apply(new MergeWorkerConfig(
                        MergeWorkerConfig.FLIGHT, MergeOptions.MAX_TEXT, Integer.MAX_VALUE, Integer.MAX_VALUE, flight));
                byName.put(name, flight);
            }
            flight.callers.add(caller);
            return flight;
        }
    }

    /** Removes a caller. The last one gives up the operation, and cancels its answer, which a drain may await. */
    void leave(Flight flight, Caller caller) {
        synchronized (mutex) {
            if (!flight.callers.remove(caller) || !flight.callers.isEmpty()) {
                return;
            }
            byName.remove(flight.name, flight);
        }
        Submission submission = flight.operation().submission();
        flight.operation().loop().giveUp(submission);
        submission.answer().cancel(false);
    }
}
