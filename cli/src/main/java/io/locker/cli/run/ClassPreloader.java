package io.locker.cli.run;

import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.concurrent.Futures;
import io.locker.start.Startup;
import java.text.DateFormatSymbols;
import java.util.Calendar;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.logging.Logger;

/**
 * Work beside the main thread while that opens the backend: something to prepare, and then a lock in memory is taken,
 * so that what both need is loaded by then.
 *
 * <p>Most of a short run is the loading of classes, one after the other. A second processor can do half of it.
 */
final class ClassPreloader<T> {
    private final CompletableFuture<T> prepared = new CompletableFuture<>();

    private ClassPreloader() {}

    /** Begins on a thread of its own. Nobody waits for the lock in memory, and nothing depends on it. */
    static <T> ClassPreloader<T> after(Supplier<T> preparation) {
        ClassPreloader<T> preloader = new ClassPreloader<>();
        DaemonThreads.start("locker-rehearsal", () -> {
            preloader.prepare(preparation);
            loadWhatDriversNeed();
            Startup.rehearse();
            ProcessHandle.current();
        });
        return preloader;
    }

    private void prepare(Supplier<T> preparation) {
        try {
            prepared.complete(preparation.get());
        } catch (RuntimeException e) {
            prepared.completeExceptionally(e);
        }
    }

    /** Waits for what was to be prepared, and throws what that threw. */
    T prepared() {
        return Futures.join(prepared);
    }

    /** Most drivers keep a log and know dates, whatever they are asked; Java takes long to get ready for these. */
    private static void loadWhatDriversNeed() {
        Logger.getLogger(ClassPreloader.class.getName());
        Calendar.getInstance();
        DateFormatSymbols.getInstance();
    }
}
