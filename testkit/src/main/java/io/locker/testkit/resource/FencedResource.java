package io.locker.testkit.resource;

import io.locker.api.FencingToken;
import io.locker.testkit.check.ResourceAccess;
import java.util.List;

/**
 * A resource that rejects a fencing token older than the greatest it has seen, and records all accesses in order of
 * arrival. All methods may be called from any thread.
 */
public interface FencedResource {

    /**
     * Accesses the resource with the given token.
     *
     * @param token the token of the hold
     * @param who who comes; not empty and without blanks
     * @param kind what it does
     * @return whether it was let in; if not, nothing was changed but the record of it
     */
    boolean access(FencingToken token, String who, ResourceAccess.Kind kind);

    /**
     * Returns all accesses so far.
     *
     * @return all accesses in their order, also those that were refused
     */
    List<ResourceAccess> accesses();
}
