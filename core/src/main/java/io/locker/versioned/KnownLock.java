package io.locker.versioned;

import io.locker.spi.VersionedStore.Item;
import org.jspecify.annotations.Nullable;

/**
 * The value that a lock's key had at some time.
 *
 * @param version its version; null if the key was absent
 * @param floorWasRead whether this client has read the floor since it saw that version
 */
record KnownLock(LockValue value, @Nullable String version, boolean floorWasRead) {
    static final KnownLock ABSENT = new KnownLock(LockValue.ABSENT, null);

    KnownLock(LockValue value, @Nullable String version) {
        this(value, version, false);
    }

    static KnownLock of(Item item) {
        return new KnownLock(LockValue.decode(item), item.version());
    }
}
