package io.locker.ui.web;

import io.locker.api.FencingToken;
import io.locker.api.LockException;
import io.locker.api.LockName;
import java.util.Optional;
import java.util.function.Predicate;

/** The sender of a request, whom the transport has authenticated. */
public interface Viewer {

    /** Whether the page offers to break locks. */
    enum Breaking {
        OFF,
        /** Breaking locks is enabled, but the viewer has not logged in. */
        LOGIN,
        ON
    }

    /** Returns the user's name, if the transport identifies users. */
    default Optional<String> user() {
        return Optional.empty();
    }

    /** Returns the locks that the viewer may see, or empty if there is no restriction. */
    default Optional<Predicate<LockName>> restriction() {
        return Optional.empty();
    }

    /** Returns whether the viewer may see the nodes of the lock server. */
    default boolean maySeeNodes() {
        return true;
    }

    /** Returns whether the page offers to break locks. */
    Breaking breaking();

    /** Returns whether a break of this lock would be permitted. This is only a hint for the page. */
    default boolean mayBreak(LockName name) {
        return true;
    }

    /**
     * Breaks a lock on behalf of the viewer. Blocks. Called only if breaking is {@link Breaking#ON}.
     *
     * @return false if the lock is not held with the token
     * @throws LockException if the backend fails or refuses
     */
    boolean breakHolds(LockName name, String reason, FencingToken token);
}
