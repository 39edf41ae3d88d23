package io.locker.spring;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what any thread logs through any logger, until it is closed. A test that uses it must be isolated. */
final class WholeLog extends Handler implements AutoCloseable {
    private final List<LogRecord> records = new CopyOnWriteArrayList<>();

    WholeLog() {
        setLevel(Level.INFO);
        Logger.getLogger("").addHandler(this);
    }

    /** Returns each entry as its level, its message and the message of its exception. */
    List<String> lines() {
        return records.stream()
                .map(each -> each.getLevel() + " " + each.getMessage()
                        + (each.getThrown() == null ? "" : " " + each.getThrown()))
                .toList();
    }

    List<String> containing(String text) {
        return lines().stream().filter(line -> line.contains(text)).toList();
    }

    List<String> warnings() {
        return lines().stream().filter(line -> !line.startsWith("INFO")).toList();
    }

    long stackTraces() {
        return records.stream()
                .filter(each -> each.getThrown() != null && each.getThrown().getStackTrace().length > 0)
                .count();
    }

    void clear() {
        records.clear();
    }

    @Override
    public void publish(LogRecord record) {
        if (isLoggable(record)) {
            records.add(record);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        Logger.getLogger("").removeHandler(this);
    }
}
