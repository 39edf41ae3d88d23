package io.locker.spi;

import io.locker.api.LockName;
import java.util.Set;

/**
 * The release of a lock whose document has one hold and nothing else. It removes the document, so it grants nothing and
 * needs no revision.
 *
 * @param name the lock
 * @param expected the revision that the document must still have
 * @param session the session of the hold
 * @param marker a string that occurs in a document of this lock if and only if the document contains the claim of that
 *     hold
 */
public record UncontendedRelease(LockName name, long expected, String session, String marker) {

    /**
     * Returns the same change as an ordinary swap.
     *
     * @return a swap that removes the document, leaves the inbox and wakes no session
     */
    public Swap swap() {
        return new Swap(name, expected, null, Swap.Taken.NOTHING, Set.of());
    }
}
