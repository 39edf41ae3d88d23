package io.locker.api;

import java.util.Objects;

/**
 * A shard and the hold by which a member owns it.
 *
 * @param name the name of the shard; a decimal number if the group was created with a count
 * @param hold the hold of the shard's lock, for guards and for {@link Hold#check()}; the member releases it
 */
public record OwnedShard(String name, Hold hold) {
    /**
     * Checks that no component is null.
     *
     * @param name the name of the shard
     * @param hold the hold of its lock
     */
    public OwnedShard {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(hold, "hold");
    }

    /**
     * Returns the fencing token. No I/O.
     *
     * @return a token greater than those of all earlier owners of this shard
     */
    public FencingToken token() {
        return hold.token();
    }
}
