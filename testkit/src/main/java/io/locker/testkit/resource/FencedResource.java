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
     * @param who the name of the holder; not empty and without spaces
     * @param kind the kind of access
     * @return true if the access was accepted; a refused access is recorded but changes nothing else
     */
    boolean access(FencingToken token, String who, ResourceAccess.Kind kind);

    /**
     * Returns all accesses so far.
     *
     * @return all accesses in order, including refused ones
     */
    List<ResourceAccess> accesses();
}
