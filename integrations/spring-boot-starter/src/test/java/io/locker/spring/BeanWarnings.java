package io.locker.spring;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects the warnings about the methods of one class, from all threads, until it is closed. */
final class BeanWarnings extends Handler {
    private final Logger logger = Logger.getLogger(Locked.class.getName());
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final String field;

    BeanWarnings(Class<?> bean) {
        field = "method=" + bean.getName() + ".";
        logger.addHandler(this);
    }

    List<String> all() {
        return messages;
    }

    @Override
    public void publish(LogRecord record) {
        if (String.valueOf(record.getMessage()).contains(field)) {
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
