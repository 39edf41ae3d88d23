package io.locker.versioned;

import io.locker.testsupport.sim.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** Runs blocking code on threads of which only one runs at a time. A seed determines their order. */
final class TurnTaking {
    private final SeededRandom random;
    private final int switchPermille;
    private final List<Semaphore> running = new ArrayList<>();
    private final CompletableFuture<Boolean> done = new CompletableFuture<>();
    private Semaphore current = new Semaphore(0);

    TurnTaking(SeededRandom random) {
        this.random = random;
        switchPermille = random.pick(List.of(50, 150, 400));
    }

    /** Runs all tasks to their end, and throws if one has failed. */
    void run(List<Runnable> tasks) {
        List<CompletableFuture<Void>> outcomes = new ArrayList<>();
        for (Runnable task : tasks) {
            Semaphore turn = new Semaphore(0);
            running.add(turn);
            outcomes.add(CompletableFuture.runAsync(() -> runInTurn(turn, task), work -> new Thread(work).start()));
        }
        passTurn();
        done.join();
        outcomes.forEach(CompletableFuture::join);
    }

    private void runInTurn(Semaphore turn, Runnable task) {
        turn.acquireUninterruptibly();
        try {
            task.run();
        } finally {
            running.remove(turn);
            passTurn();
        }
    }

    /** Perhaps pauses the calling task, for any number of the other tasks' steps. */
    void step() {
        if (random.chance(switchPermille)) {
            Semaphore own = current;
            passTurn();
            own.acquireUninterruptibly();
        }
    }

    private void passTurn() {
        if (running.isEmpty()) {
            done.complete(true);
        } else {
            current = random.pick(running);
            current.release();
        }
    }
}
