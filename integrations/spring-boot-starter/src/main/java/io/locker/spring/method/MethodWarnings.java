package io.locker.spring.method;

import io.locker.spring.Locked;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Logs each warning about one {@link Locked} method once. */
public final class MethodWarnings {
    private static final Logger LOG = System.getLogger(Locked.class.getName());

    private final String method;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    MethodWarnings(String method) {
        this.method = method;
    }

    public void warn(String text, String fields) {
        if (logged.add(text)) {
            LOG.log(Level.WARNING, (text + " method=" + method + " " + fields).strip());
        }
    }

    /** As {@link #warn(String, String)}, on another thread, because an event loop must not write to a log. */
    public void warn(String text, String fields, Executor logging) {
        if (!logged.contains(text)) {
            logging.execute(() -> warn(text, fields));
        }
    }
}
