package io.locker.jobs.scheduling;

import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Passes on the jobs' warnings from the thread that has created it, which is that of one simulation. */
final class SimulatedLog extends Handler implements AutoCloseable {
    private static final Logger JOBS = Logger.getLogger("io.locker.jobs");

    private final Thread simulation = Thread.currentThread();
    private final Consumer<String> warnings;

    SimulatedLog(Consumer<String> warnings) {
        this.warnings = warnings;
        JOBS.addHandler(this);
    }

    @Override
    public void publish(LogRecord line) {
        if (Thread.currentThread().equals(simulation) && line.getLevel().equals(Level.WARNING)) {
            warnings.accept(line.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        JOBS.removeHandler(this);
    }
}
