package io.locker.spi;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import java.util.Map;

/**
 * Lists the locks of a {@link StoreBackend} together with their records. A store offers this if it cannot list names
 * without downloading the records, which the client would otherwise read a second time.
 *
 * <p>The records are for display and for clean-up; no grant depends on them. Every method may be called from any
 * thread, and each of its requests blocks for at most the request timeout.
 */
public interface RecordListing {

    /**
     * Lists a page as {@link StoreBackend#names} does. The records may be as old as the first page of the listing.
     *
     * @param prefix the prefix of the names; empty for all names
     * @param after the name after which the page starts; empty for the first page
     * @param limit the maximum number of locks; positive. A page with fewer locks is the last one
     * @return the records, which iterate in the order of their names
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    Map<LockName, LockRecord> page(String prefix, String after, int limit);

    /**
     * Returns the next few locks of an endless pass over all locks, in any order. The cost of a call does not depend on
     * the number of locks. The records may be out of date.
     *
     * @return the records; possibly none, even if there are locks
     * @throws BackendUnavailableException if the backend did not respond; a retry is safe
     */
    Map<LockName, LockRecord> nextSample();
}
