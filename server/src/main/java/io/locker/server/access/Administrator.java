package io.locker.server.access;

import java.util.Locale;

/** A client that may administer the server. */
public final class Administrator {
    private final String user;
    private final Audit audit;

    /** The outcome of an administrative action. */
    public enum Outcome {
        /** The action succeeded. */
        DONE,
        /** The action was not performed. */
        FAILED,
        /** The action may or may not have been performed. */
        UNKNOWN
    }

    Administrator(String user, Audit audit) {
        this.user = user;
        this.audit = audit;
    }

    /** Writes an action of this client to the audit log, with the reason for a failure or else an empty text. */
    public void record(String action, Outcome outcome, String why) {
        audit.administered(user, action, outcome.name().toLowerCase(Locale.ROOT), why);
    }
}
