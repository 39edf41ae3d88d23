package io.locker.server.access;

import java.util.Locale;
import java.util.Set;

/** A permission that an access rule can grant. */
public enum Permission {
    /** Permission to list a lock and to see its holders and waiters. */
    INSPECT,
    /** Permission to hold a lock in shared mode. Includes {@link #INSPECT}. */
    SHARE,
    /** Permission to hold a lock in any mode, take permits, attach values and perform the merged work of waiters. */
    ACQUIRE,
    /** Permission to break the holds of a lock. Includes {@link #INSPECT}. */
    BREAK,
    /** Permission to change the cluster and to end other users' sessions. Applies to no lock, and takes no names. */
    ADMINISTER;

    /** Returns this permission and those that it implies. */
    Set<Permission> includes() {
        return switch (this) {
            case SHARE -> Set.of(SHARE, INSPECT);
            case ACQUIRE -> Set.of(ACQUIRE, SHARE, INSPECT);
            case BREAK -> Set.of(BREAK, INSPECT);
            default -> Set.of(this);
        };
    }

    /** Parses the result of {@link #toString}; throws IllegalArgumentException for anything else. */
    static Permission parse(String text) {
        for (Permission verb : values()) {
            if (verb.toString().equals(text)) {
                return verb;
            }
        }
        throw new IllegalArgumentException(
                "The verb must be acquire, share, inspect, break or administer. verb=" + text);
    }

    /** Returns the verb as it is written in rules. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
