package io.locker.testsupport.races;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a race on other threads, advances its clock in ticks, and reports a hang.
 *
 * <p>All ticks together stay below the request timeout and the leases. So a slow machine causes no timeout, and a call
 * that only the request timeout would end counts as hung. Under a controlled scheduler, a tick ends only when every
 * other thread is blocked.
 */
final class RaceSupervisor {
    private final Interleaver interleaver;
    private final RaceClock clock;
    private final RaceChecker checker = new RaceChecker();
    private final ThreadGroup threads = new ThreadGroup("race") {
        @Override
        public void uncaughtException(Thread thread, Throwable failure) {
            checker.report(failure);
        }
    };
    private volatile boolean prepared;
    private volatile boolean finished;

    RaceSupervisor(Interleaver interleaver) {
        this.interleaver = interleaver;
        clock = new RaceClock(interleaver);
    }

    /** Returns the first fault, or null if there is none. */
    @Nullable
    Throwable run(Scenario scenario, long seed) {
        start("race-timer", clock::runTimers);
        start("race-director", () -> direct(new Race(scenario, seed, clock, checker)));
        try {
            tickUntil(() -> prepared, 0);
            tickUntil(() -> finished, 1_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            checker.report(e);
        }
        Throwable fault = checker.fault();
        if (fault == null) {
            clock.stop(); // after a fault, threads may be left that would spin on a stopped clock
        }
        return fault;
    }

    private void direct(Race race) {
        try {
            race.prepare();
            prepared = true;
            interleaver.setRacing(true);
            race.run();
            interleaver.setRacing(false);
            race.checkAndClose();
            finished = true;
        } catch (Exception e) {
            checker.report(e);
        }
    }

    private void start(String name, Runnable task) {
        Thread thread = new Thread(threads, task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void tickUntil(BooleanSupplier done, long maxStepMillis) throws InterruptedException {
        long step = 1;
        for (int tick = 1; tick <= interleaver.maxTicks(); tick++) {
            Thread.sleep(tick);
            if (done.getAsBoolean() || checker.fault() != null) {
                return;
            }
            step = Math.min(2 * step, maxStepMillis);
            clock.advance(Duration.ofMillis(step));
        }
        checker.report(hang());
    }

    private AssertionError hang() {
        AssertionError hang = new AssertionError("The race hangs; the stacks show what its threads wait for.");
        Thread[] live = new Thread[256];
        for (Thread thread : Arrays.copyOf(live, threads.enumerate(live))) {
            Throwable stack = new Throwable(thread.getName());
            stack.setStackTrace(thread.getStackTrace());
            hang.addSuppressed(stack);
        }
        return hang;
    }
}
