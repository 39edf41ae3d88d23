package io.locker.sharding;

import io.locker.api.DistributedLock;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.spi.Capabilities;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;

/** The operations that a shard group needs from a client. */
public interface ShardClient {
    /** Returns a lock that observers see under the name of its group. */
    DistributedLock lock(LockName group, LockName name, LockMode mode);

    /** Inspects several locks, and returns the results in the same order. */
    List<LockInfo> inspectAll(List<LockName> names);

    Capabilities capabilities();

    TimeSource time();

    Duration lease();

    Duration requestTimeout();

    boolean isClosed();
}
