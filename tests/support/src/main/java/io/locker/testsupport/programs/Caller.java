package io.locker.testsupport.programs;

import io.locker.Locker;
import io.locker.api.LockMode;
import io.locker.api.MergeOptions;
import io.locker.api.MergePoint;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.SingleFlight;
import io.locker.testsupport.programs.Step.Extra;
import io.locker.testsupport.programs.Step.Kind;
import io.locker.testsupport.programs.Step.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Runs chains on one thread, which is the program's own or a worker of a client. */
final class Caller {
    private static final int BURST = 40;
    private static final int MAX_HOLD_MICROS = 500;

    private final Stage stage;
    private final Locker locker;
    private final Acquires acquires;
    private final String label;

    private final AtomicLong ended = new AtomicLong();

    private volatile String activity = "begins";

    Caller(Stage stage, Locker locker, String label) {
        this.stage = stage;
        this.locker = locker;
        this.label = label;
        acquires = new Acquires(stage, locker);
    }

    /** Returns how many steps this caller has ended, with or without a grant. */
    long endedSteps() {
        return ended.get();
    }

    void run(Chain chain) throws Exception {
        run(chain.steps(), null);
    }

    private void run(List<Step> steps, @Nullable Held outer) throws Exception {
        if (steps.isEmpty()) {
            return;
        }
        Step step = steps.get(0);
        List<Step> inner = steps.subList(1, steps.size());
        for (int left = step.kind() == Kind.BURST ? BURST : 1; left > 0; left--) {
            activity = "waits for " + step;
            if (step.kind().delegates()) {
                delegate(step, inner);
            } else {
                hold(step, inner, outer);
            }
            ended.incrementAndGet();
            stage.countEndedStep();
        }
    }

    private void hold(Step step, List<Step> inner, @Nullable Held outer) throws Exception {
        Optional<Held> acquired = acquires.acquire(step);
        if (acquired.isEmpty()) {
            Waits.pause(step, MAX_HOLD_MICROS);
            return;
        }
        Held held = acquired.get();
        activity = "holds " + step;
        if (step.has(Extra.RELEASE_OUTER) && outer != null) {
            outer.release();
        }
        held.reenter();
        held.convert(locker);
        Waits.pause(step, MAX_HOLD_MICROS);
        run(inner, held);
        activity = "holds " + step;
        held.convert(locker);
        activity = "releases " + step;
        held.release();
    }

    private void delegate(Step step, List<Step> inner) throws Exception {
        try {
            if (step.kind() == Kind.FLIGHT) {
                fly(step, inner);
            } else {
                merge(step, inner);
            }
        } catch (OutcomeUnknownException e) {
            if (step.waiting() != Wait.TIMEOUT) {
                throw e;
            }
        }
    }

    private void fly(Step step, List<Step> inner) throws Exception {
        SingleFlight<String> flight = locker.singleFlight(stage.qualify(step.name()));
        Callable<String> work = () -> work(step.name(), List.of(inner));
        switch (step.waiting()) {
            case ASYNC, ASYNC_CANCEL -> Waits.await(step, flight.getAsync(work));
            case TIMEOUT -> Waits.block(step, () -> flight.get(work, limit(step)));
            default -> Waits.block(step, () -> flight.get(work));
        }
    }

    private void merge(Step step, List<Step> inner) throws Exception {
        MergePoint<String, String> point = locker.mergePoint(
                stage.qualify(step.name()),
                MergeOptions.text(),
                batch -> batch.settleAll(work(
                        step.name(), batch.values().stream().map(stage::stepsOf).toList())));
        String operation = stage.newOperation(inner);
        switch (step.waiting()) {
            case ASYNC, ASYNC_CANCEL -> Waits.await(step, point.submitAsync(operation));
            case TIMEOUT -> Waits.block(step, () -> point.submit(operation, limit(step)));
            default -> Waits.block(step, () -> point.submit(operation));
        }
    }

    private static Duration limit(Step step) {
        return Duration.ofMillis(1 + step.micros() / 1_000);
    }

    /** Runs on a worker of this caller's client, which holds the name. */
    private String work(String name, List<List<Step>> chains) {
        Caller worker = new Caller(stage, locker, "the worker for " + name);
        stage.play(worker, () -> {
            stage.occupancy(name).enter(LockMode.EXCLUSIVE, 0);
            for (List<Step> steps : chains) {
                worker.run(steps, null);
            }
            stage.occupancy(name).leave(LockMode.EXCLUSIVE, 0);
        });
        return "done";
    }

    @Override
    public String toString() {
        return label + " " + activity;
    }
}
