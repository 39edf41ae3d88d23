package io.locker.testsupport;

import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Records Locker's warnings until it is closed. Tests run in parallel, so it keeps only those with a given text. */
public final class RecordedWarnings extends Handler implements AutoCloseable {
    private final Logger logger = Logger.getLogger("io.locker");
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final String text;

    private RecordedWarnings(String text) {
        this.text = text;
    }

    /**
     * Starts to record.
     *
     * @param text what a warning must contain, such as the name of a test's own lock
     * @return the recording, which the caller must close
     */
    public static RecordedWarnings containing(String text) {
        RecordedWarnings recorded = new RecordedWarnings(text);
        recorded.logger.addHandler(recorded);
        return recorded;
    }

    /**
     * Returns the warnings so far.
     *
     * @return their messages, the oldest first
     */
    public List<String> all() {
        return List.copyOf(warnings);
    }

    /**
     * Waits for a warning.
     *
     * @return the message of the first
     */
    public String awaitFirst() {
        Await.until(Await.EVENTUALLY, "a warning contains " + text, () -> !warnings.isEmpty());
        return warnings.get(0);
    }

    @Override
    public void publish(LogRecord entry) {
        String message = String.valueOf(entry.getMessage());
        if (entry.getLevel().equals(Level.WARNING) && message.contains(text)) {
            warnings.add(message);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
