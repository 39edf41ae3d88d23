package io.locker.testsupport.sim.merging;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.LockName;
import io.locker.api.LockTimeoutException;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.OperationFailedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.SingleFlight;
import io.locker.api.TextCodec;
import io.locker.merging.ClientMergePoint;
import io.locker.merging.ClientSingleFlight;
import io.locker.merging.MergePointRegistry;
import io.locker.testsupport.sim.world.CallerEnvironment;
import io.locker.testsupport.sim.world.CallerProcess;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimThreads;
import io.locker.testsupport.sim.world.Violation;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The callers of one process: they submit operations and ask for a computation, and check what they are told. */
final class SimMergingClient {
    private static final long PAUSE = 200 * EventScheduler.MILLI;

    private final SimMerging all;
    private final CallerEnvironment world;
    private final CallerProcess process;
    private final SeededRandom dice;
    private final SimThreads threads;
    private final MergePoint<String, String> point;
    private final SingleFlight<String> flight;
    private final Set<String> open = new TreeSet<>();
    private final Set<String> computedResults = new HashSet<>();
    private int calls;
    private int askingForComputation;

    SimMergingClient(SimMerging all, CallerEnvironment world, CallerProcess process, SeededRandom dice) {
        this.all = all;
        this.world = world;
        this.process = process;
        this.dice = dice;
        threads = new SimThreads(process.host(), dice.split());
        SimWorkClaimSender sender = new SimWorkClaimSender(world, process, threads, dice.split());
        process.listen(sender);
        MergePointRegistry registry = new MergePointRegistry(sender, "p" + process.number());
        point = new ClientMergePoint<>(
                registry,
                new LockName("merged"),
                MergeOptions.text().largestBatch(1 + dice.below(8)),
                new SimMergeWorker(world, sender, all.resource(), dice.split()));
        flight = new ClientSingleFlight<>(registry, new LockName("computed"), TextCodec.text());
    }

    /** Starts one more caller, or lets a caller go on: at once or after a pause. */
    void callNext() {
        process.host().after(dice.chance(500) ? 0 : dice.between(0, 2 * PAUSE), () -> {
            if (!world.isDraining()) {
                calls++;
                call("p" + process.number() + "." + calls);
            }
        });
    }

    private void call(String operation) {
        open.add(operation);
        world.trace().note("submits", process.number(), operation);
        Duration timeout = Duration.ofNanos(dice.between(EventScheduler.MILLI, 4 * PAUSE));
        BiConsumer<@Nullable String, @Nullable Throwable> check = (result, failure) -> told(operation, result, failure);
        switch (dice.below(6)) {
            case 0 -> askForComputation(operation, timeout);
            case 1 -> onThread(operation, () -> point.submit(operation, timeout), check);
            default -> {
                CompletableFuture<String> future = point.submitAsync(operation);
                whenDone(operation, future, check);
                if (dice.chance(100)) {
                    process.host().after(timeout.toNanos() / 8, () -> future.cancel(false));
                }
            }
        }
    }

    private void told(String operation, @Nullable String result, @Nullable Throwable failure) {
        if (result != null) {
            all.checker().toldResult(operation, result);
        } else if (failure instanceof OperationFailedException
                || failure instanceof BackendUnavailableException
                || failure instanceof LockTimeoutException) {
            all.checker().toldNotApplied(operation);
        } else if (!(failure instanceof OutcomeUnknownException || failure instanceof CancellationException)) {
            throw new IllegalStateException("A caller received an unexpected failure. why=" + failure, failure);
        }
    }

    private void askForComputation(String call, Duration timeout) {
        // A caller may join an earlier one of its process, whose result others have got already.
        Set<String> known = Set.copyOf(askingForComputation == 0 ? all.computedResults() : computedResults);
        askingForComputation++;
        Callable<String> computation = () -> {
            threads.sleep(dice.between(0, PAUSE));
            if (dice.chance(100)) {
                throw new IllegalStateException("The computation has failed.");
            }
            return all.nextComputation();
        };
        onThread(call, () -> flight.get(computation, timeout), (result, failure) -> {
            askingForComputation--;
            if (result == null && !(failure instanceof LockException || failure instanceof OperationFailedException)) {
                throw new IllegalStateException("A caller received an unexpected failure. why=" + failure, failure);
            }
            if (result != null && known.contains(result)) {
                throw new Violation(
                        CheckedProperty.MERGED, "A caller received a result that predates its call. call=" + call);
            }
            if (result != null) {
                computedResults.add(result);
                all.computedResults().add(result);
            }
        });
    }

    private void onThread(
            String call, Callable<String> blocking, BiConsumer<@Nullable String, @Nullable Throwable> check) {
        CompletableFuture<String> future = new CompletableFuture<>();
        whenDone(call, future, check);
        threads.execute(() -> {
            try {
                future.complete(blocking.call());
            } catch (Exception e) {
                future.completeExceptionally(e);
            }
        });
    }

    /** Checks in an event of the world, because a future would swallow a violation. */
    private void whenDone(
            String call, CompletableFuture<String> future, BiConsumer<@Nullable String, @Nullable Throwable> check) {
        CompletableFuture<?> _ = future.whenComplete((result, failure) -> threads.soon(() -> {
            String told = failure == null ? result : failure.getClass().getSimpleName();
            world.trace().note("is told", process.number(), call + " " + told);
            open.remove(call);
            requireNoCrash(failure);
            check.accept(result, failure);
            callNext();
        }));
    }

    /** Merging turns a crash of its own into an unknown outcome, which callers accept. */
    private static void requireNoCrash(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (String.valueOf(cause.getMessage()).startsWith("Merging failed")) {
                throw new IllegalStateException("Merging has crashed. why=" + cause.getCause(), cause);
            }
        }
    }

    /** Whether a caller waits, or a worker runs. */
    boolean isBusy() {
        return !process.host().isGone() && (!open.isEmpty() || threads.anyIsBlocked());
    }

    void stop() {
        threads.stop();
    }

    @Override
    public String toString() {
        return "process " + process.number() + " waits for " + open;
    }
}
