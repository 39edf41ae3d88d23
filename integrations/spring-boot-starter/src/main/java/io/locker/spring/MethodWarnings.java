package io.locker.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs each warning about one {@link Locked} method once. */
final class MethodWarnings {
    private static final Logger LOG = System.getLogger(Locked.class.getName());

    private final String method;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    MethodWarnings(String method) {
        this.method = method;
    }

    void warn(String text, String fields) {
        if (logged.add(text)) {
            LOG.log(Level.WARNING, (text + " method=" + method + " " + fields).strip());
        }
    }
}
