package io.locker.guards.jdbc;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Cancels the checks that are overdue. It looks at all running checks a few times a second, on the JDK's timer thread,
 * because a timer for each would cost as much as a check on an embedded database.
 */
final class Watchdog {
    private static final Executor NEXT_ROUND =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);
    private static final Set<LimitedStatements> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Set<LimitedStatements> BEING_CANCELLED = ConcurrentHashMap.newKeySet();
    private static final AtomicBoolean SCHEDULED = new AtomicBoolean();

    private Watchdog() {}

    static void watch(LimitedStatements check) {
        RUNNING.add(check);
        schedule();
    }

    static void forget(LimitedStatements check) {
        RUNNING.remove(check);
    }

    private static void schedule() {
        if (!SCHEDULED.get() && SCHEDULED.compareAndSet(false, true)) {
            NEXT_ROUND.execute(Watchdog::look);
        }
    }

    private static void look() {
        try {
            for (LimitedStatements check : RUNNING) {
                if (check.isOverdue() && BEING_CANCELLED.add(check)) {
                    cancelInBackground(check);
                }
            }
        } finally {
            SCHEDULED.set(false);
            if (!RUNNING.isEmpty()) {
                schedule();
            }
        }
    }

    /** A driver may open a connection to cancel. A cancellation that comes between two statements is repeated. */
    private static void cancelInBackground(LimitedStatements check) {
        Runnable cancel = () -> {
            try {
                check.cancel();
            } finally {
                BEING_CANCELLED.remove(check);
            }
        };
        Thread thread = new Thread(cancel, "locker-guard-cancel");
        thread.setDaemon(true);
        thread.start();
    }
}
