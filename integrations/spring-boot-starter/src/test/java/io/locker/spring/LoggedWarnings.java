package io.locker.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the warnings of {@link Locked} on the test's own thread, until it is closed. */
final class LoggedWarnings extends Handler {
    private final Logger logger;
    private final Thread thread = Thread.currentThread();
    private final List<String> messages = new ArrayList<>();

    LoggedWarnings() {
        this(Locked.class.getName());
    }

    LoggedWarnings(String name) {
        logger = Logger.getLogger(name);
        logger.addHandler(this);
    }

    List<String> all() {
        return messages;
    }

    List<String> containing(String text) {
        return messages.stream().filter(message -> message.contains(text)).toList();
    }

    @Override
    public void publish(LogRecord record) {
        if (thread.equals(Thread.currentThread())) {
            messages.add(record.getMessage());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
