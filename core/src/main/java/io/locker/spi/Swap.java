package io.locker.spi;

import io.locker.api.LockName;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.statemachine.LockDocumentCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One conditional write of a lock's document.
 *
 * @param name the lock
 * @param expected the revision that the document must still have; 0 if there must be none
 * @param document the document to write; null to remove it
 * @param taken the inbox entries that the new document contains; they are removed by the same write
 * @param wake the sessions to wake once the write is visible; dead sessions are skipped
 */
public record Swap(LockName name, long expected, @Nullable String document, Taken taken, Set<String> wake) {

    /**
     * Creates an instance with a copy of the given components.
     *
     * @param name the lock
     * @param expected the revision that the document must still have
     * @param document the document to write
     * @param taken the inbox entries that the new document contains
     * @param wake the sessions to wake once the write is visible
     */
    public Swap {
        // Sorted, so that a simulation prints the same trace in every JVM.
        wake = wake.size() < 2 ? Set.copyOf(wake) : Collections.unmodifiableSet(new TreeSet<>(wake));
    }

    /**
     * The entries that a swap removes from the inbox, and its condition on the remaining ones.
     *
     * @param ids the ids of the entries. If one is missing, another client has taken it, and the swap is not applied;
     *     without a document, the revision could not reveal that
     * @param all whether the inbox must contain no other entries. A swap that admits a new claim requires this, because
     *     any request that it has not seen arrived earlier
     */
    public record Taken(List<String> ids, boolean all) {
        /** Removes no entries, and accepts any inbox. */
        public static final Taken NOTHING = new Taken(List.of(), false);

        /**
         * Creates an instance with a copy of the given ids.
         *
         * @param ids the ids of the entries
         * @param all whether the inbox must contain no other entries
         */
        public Taken {
            ids = List.copyOf(ids);
        }

        /**
         * Returns an instance that removes the given entries and leaves the others.
         *
         * @param ids the ids of the entries
         * @return an instance that takes the given entries
         */
        public static Taken of(List<String> ids) {
            return new Taken(ids, false);
        }

        /**
         * Returns whether a swap may be applied to an inbox.
         *
         * @param inbox the entries in the inbox
         * @return true if the inbox contains all entries to take and, if {@code all} is set, no others
         */
        public boolean fits(List<InboxEntry> inbox) {
            if (all && inbox.size() != ids.size()) {
                return false;
            }
            if (ids.isEmpty()) {
                return true;
            }
            List<String> present = new ArrayList<>(inbox.size());
            for (InboxEntry entry : inbox) {
                present.add(entry.id());
            }
            return present.containsAll(ids);
        }
    }

    /**
     * Returns whether this swap makes a new grant, which a store refuses during a {@linkplain LockRecord#pausedUntil
     * pause}.
     *
     * @return true if the document has a hold without a token
     */
    public boolean makesGrant() {
        return document != null && LockDocumentCodec.hasNewGrant(document);
    }
}
