package io.locker.jdbc.connection;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Keeps the connections of the application's pool out of the caller's JTA transaction. Such a pool looks at the
 * transaction of each thread that borrows or merely uses a connection, and then enlists the connection or refuses the
 * call. No API turns that off, so the work moves to a thread that has no transaction.
 *
 * <p>Suspending the caller's transaction instead would need the transaction manager.
 */
public final class TransactionShield {
    /** The threads of this module run no code of the application, and so are in no transaction. */
    private static final String OWN_THREADS = "locker-jdbc-";

    private static final boolean HAS_JTA = Stream.of("jakarta", "javax")
            .anyMatch(namespace -> isPresent(namespace + ".transaction.TransactionManager"));

    /** Idle threads end soon, so there is nothing to close. */
    private static final Executor THREADS =
            DaemonThreads.cachedPool(2, task -> DaemonThreads.create(OWN_THREADS + "shield", task));

    private TransactionShield() {}

    /** Work with the application's pool. */
    public interface Work<T, X extends Exception> {
        T run() throws X;
    }

    /**
     * Runs work and waits for its end; an interrupt stays pending. In a program without JTA, the work runs on this
     * thread.
     */
    @SuppressWarnings("unchecked") // the work throws no other checked exception than X
    public static <T, X extends Exception> T call(Work<T, X> work) throws X {
        if (!HAS_JTA || Thread.currentThread().getName().startsWith(OWN_THREADS)) {
            return work.run();
        }
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try {
            return CompletableFuture.supplyAsync(() -> runWith(loader, work), THREADS)
                    .join();
        } catch (CompletionException e) {
            Futures.rethrowIfUnchecked(e.getCause());
            throw e.getCause() instanceof Exception failure ? (X) failure : (X) e;
        }
    }

    /** Runs work without a result, as {@link #call} does. */
    static void run(Runnable work) {
        call(() -> {
            work.run();
            return true;
        });
    }

    private static <T> T runWith(ClassLoader loader, Work<T, ?> work) {
        Thread.currentThread().setContextClassLoader(loader);
        try {
            return work.run();
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    private static boolean isPresent(String className) {
        try {
            Class.forName(className, false, TransactionShield.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }
}
