package io.locker.server.command;

import io.locker.spi.TimeSource;
import io.locker.ui.text.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Formats each log record as one line on standard error, as text or as JSON. */
final class ConsoleLogFormatter extends Formatter {
    /** A strong reference, because an unreferenced logger is garbage collected and loses its level. */
    private static final Logger OURS = Logger.getLogger("io.locker");

    /**
     * Loggers that warn at every start: the peer transport about its ports, SOFAJRaft about having no snapshot yet, and
     * Protobuf about SOFAJRaft's old generated code, which only other nodes can reach.
     */
    private static final List<Logger> CHATTY = Stream.of(
                    "com.alipay.sofa.common.log",
                    "com.alipay.sofa.jraft.storage.snapshot.local",
                    "com.google.protobuf.GeneratedMessage")
            .map(Logger::getLogger)
            .toList();

    private final boolean json;

    ConsoleLogFormatter(boolean json) {
        this.json = json;
    }

    /** Installs this format for all logging. Libraries log only at warning level or above. */
    static void begin(boolean json) {
        System.setProperty("sofa.middleware.log.internal.level", "ERROR");
        LogManager.getLogManager().reset();
        ConsoleHandler handler = new ConsoleHandler();
        handler.setFormatter(new ConsoleLogFormatter(json));
        handler.setLevel(Level.INFO);
        if (!"1".equals(System.getenv("LOCKER_DEBUG"))) {
            handler.setFilter(new LibraryLogFilter(TimeSource.system()::nanos));
        }
        Logger root = Logger.getLogger("");
        root.addHandler(OutOfMemoryExit.begin()); // first, because the console handler needs memory
        root.addHandler(handler);
        root.setLevel(Level.WARNING);
        OURS.setLevel(Level.INFO);
        CHATTY.forEach(logger -> logger.setLevel(Level.SEVERE));
    }

    @Override
    public String format(LogRecord entry) {
        String time = entry.getInstant().truncatedTo(ChronoUnit.MILLIS).toString();
        String message = formatMessage(entry) + failure(entry);
        if (json) {
            JsonObject line = new JsonObject()
                    .put("time", time)
                    .put("level", entry.getLevel().getName())
                    .put("logger", String.valueOf(entry.getLoggerName()))
                    .put("message", message);
            return line + "\n";
        }
        return time + " " + entry.getLevel().getName() + " " + entry.getLoggerName() + " "
                + message.stripTrailing().replace("\n", "\n    ") + "\n";
    }

    private static String failure(LogRecord entry) {
        if (entry.getThrown() == null) {
            return "";
        }
        StringWriter text = new StringWriter();
        entry.getThrown().printStackTrace(new PrintWriter(text));
        return "\n" + text;
    }
}
