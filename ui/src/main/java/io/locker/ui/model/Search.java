package io.locker.ui.model;

import org.jspecify.annotations.Nullable;

/** A case-insensitive substring search. An empty text matches everything. */
public record Search(String text) {

    /** Returns whether the name of a lock, or the client, session or purpose of one of its claims, matches. */
    public boolean matches(ObservedLock lock) {
        return matches(lock.name().value())
                || lock.claimants().anyMatch(who -> matches(who.client()) || matches(who.purpose()));
    }

    /** Returns whether the name or the session matches. */
    private boolean matches(Claimant.Client client) {
        return matches(client.name()) || matches(client.session());
    }

    /** Returns whether the name or any session of a program matches. */
    public boolean matches(ClientSummary client) {
        return matches(client.client().name()) || client.sessions().stream().anyMatch(this::matches);
    }

    /** Returns whether the lock or the client of an event matches. */
    public boolean matches(Event event) {
        Event.Subject subject = event.subject();
        return subject == null ? text.isEmpty() : matches(subject.lock().value()) || matches(subject.client());
    }

    /** Returns whether a string contains the text. */
    public boolean matches(@Nullable String string) {
        for (int at = 0; string != null && at + text.length() <= string.length(); at++) {
            if (string.regionMatches(true, at, text, 0, text.length())) {
                return true;
            }
        }
        return false;
    }
}
