package io.locker.internal.setup;

import java.util.List;
import java.util.Optional;

/** A backend to whose schema a release can add parts, which only the schema's owner may install. */
public interface UpgradableSchema {
    /** Returns the names of the parts that are missing or old, and changes nothing. */
    List<String> outdatedParts();

    /** Installs those parts, as far as this user may. Other clients may be running. */
    void upgrade();

    /** Returns what a command that only looks says about outdated parts; empty if there are none. */
    default Optional<String> advice() {
        return Optional.of(outdatedParts())
                .filter(parts -> !parts.isEmpty())
                .map(parts -> "Locker's schema is not up to date; run locker setup as its owner. outdated=" + parts);
    }
}
