package io.locker.testsupport.programs;

import io.locker.Locker;
import io.locker.spi.TimeSource;
import io.locker.testkit.PauseFreeTime;
import io.locker.testsupport.programs.Failure.Symptom;
import io.locker.testsupport.programs.Program.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs a program once, and judges it. A run may take any time, as long as some thread that has not finished its script
 * still ends a step now and then.
 *
 * <p>These failures end a run:
 *
 * <ul>
 *   <li>A hang: no step ended for 30 seconds.
 *   <li>Starvation: the threads that had finished kept repeating their steps, and the others went on only when that was
 *       stopped after 30 seconds.
 *   <li>A conflict: two callers were inside holds that exclude each other.
 *   <li>A leftover: a lock was still held or awaited 30 seconds after the last step.
 *   <li>An exception: a call failed in a way that the program did not ask for.
 * </ul>
 *
 * <p>A run as a whole has no time limit, and the 30 seconds exclude the time in which the machine stalls the process.
 * So a busy machine only makes the test run fewer programs.
 */
final class ProgramRun {
    /** This clock stands still while the machine stalls the process. */
    private static final TimeSource TIME = PauseFreeTime.INSTANCE;

    private static final long MAX_LOOK_MILLIS = 10;

    private final Program program;
    private final Clients clients;
    private final Stage stage;
    private final List<Thread> threads = new ArrayList<>();
    private final CountDownLatch start = new CountDownLatch(1);

    /** The callers that have not yet run their scripts once. */
    private final Set<Caller> unfinished = ConcurrentHashMap.newKeySet();

    private final Duration patience;
    private volatile boolean repeats;

    private ProgramRun(Program program, Clients clients, Duration patience) {
        this.program = program;
        this.clients = clients;
        stage = new Stage(program);
        repeats = program.uses(Feature.REPEAT);
        this.patience = patience;
    }

    /**
     * Runs a program, and returns its failure, if any.
     *
     * @param patience how long it may make no progress
     */
    static Optional<Failure> run(Program program, Clients clients, Duration patience) throws InterruptedException {
        ProgramRun run = new ProgramRun(program, clients, patience);
        try {
            run.startThreads();
            Optional<Failure> failure = run.judge();
            if (failure.isPresent()) {
                clients.abandon();
            }
            return failure;
        } finally {
            run.repeats = false;
            run.threads.forEach(Thread::interrupt);
        }
    }

    private void startThreads() {
        for (Script script : program.scripts()) {
            Locker locker = clients.get(script.client(), program.uses(Feature.KEPT));
            Caller caller = new Caller(stage, locker, "thread " + threads.size());
            Thread thread = new Thread(() -> stage.play(caller, () -> play(caller, script)), "program-thread");
            thread.setDaemon(true);
            unfinished.add(caller);
            threads.add(thread);
            thread.start();
        }
        start.countDown();
    }

    private void play(Caller caller, Script script) throws Exception {
        start.await();
        for (Chain chain : script.chains()) {
            caller.run(chain);
        }
        unfinished.remove(caller);
        // Work that nobody waits for would pile up without end.
        List<Chain> again =
                script.chains().stream().filter(chain -> !chain.mayLeaveWork()).toList();
        for (int i = 0; repeats && !again.isEmpty() && !unfinished.isEmpty(); i++) {
            caller.run(again.get(i % again.size()));
        }
    }

    private Optional<Failure> judge() throws InterruptedException {
        Locker observer = clients.observer();
        if (!await(unfinished::isEmpty)) {
            String scene = stage.describe(observer);
            boolean wasRepeating = repeats;
            repeats = false;
            return failure(wasRepeating && await(unfinished::isEmpty) ? Symptom.STARVATION : Symptom.HANG, scene);
        }
        if (!await(() -> threads.stream().noneMatch(Thread::isAlive))) {
            return failure(Symptom.HANG, stage.describe(observer));
        }
        if (!await(() -> stage.isEmpty(observer))) {
            return failure(Symptom.LEFTOVER, stage.describe(observer));
        }
        return Optional.empty();
    }

    /** Waits for a condition, and returns false if a thread throws or progress stops. */
    private boolean await(BooleanSupplier condition) throws InterruptedException {
        long seen = progress();
        long seenAt = TIME.nanos();
        for (int looks = 1; stage.thrown() == null && !condition.getAsBoolean(); looks++) {
            long now = TIME.nanos();
            long current = progress();
            if (current != seen) {
                seen = current;
                seenAt = now;
            } else if (now - seenAt > patience.toNanos()) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(Math.min(looks, MAX_LOOK_MILLIS));
        }
        return stage.thrown() == null;
    }

    /** Returns a number that changes with progress. While threads repeat, their steps would hide a stuck caller. */
    private long progress() {
        return repeats && !unfinished.isEmpty()
                ? unfinished.stream().mapToLong(Caller::endedSteps).sum()
                : stage.endedSteps();
    }

    /** Prefers what a thread has thrown, because the locks of that thread then block the others. */
    private Optional<Failure> failure(Symptom otherwise, String scene) {
        Throwable thrown = stage.thrown();
        if (thrown == null) {
            return Optional.of(new Failure(program, otherwise, scene, null));
        }
        Symptom symptom = thrown instanceof Occupancy.Conflict ? Symptom.CONFLICT : Symptom.EXCEPTION;
        return Optional.of(new Failure(program, symptom, scene, thrown));
    }
}
