package io.locker.client;

import io.locker.api.DistributedLock;
import io.locker.api.LockInfo;
import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.driver.ClientContext;
import io.locker.sharding.ShardClient;
import io.locker.spi.Capabilities;
import io.locker.spi.TimeSource;
import java.time.Duration;
import java.util.List;

/** Connects shard groups to a client. */
record ClientShardLocks(ClientContext client, ClientLock.Services services) implements ShardClient {
    @Override
    public DistributedLock lock(LockName group, LockName name, LockMode mode) {
        return ClientLock.ofGroup(services, group, name, mode);
    }

    @Override
    public List<LockInfo> inspectAll(List<LockName> names) {
        return services.backend().inspectAll(names);
    }

    @Override
    public Capabilities capabilities() {
        return client.capabilities();
    }

    @Override
    public TimeSource time() {
        return client.time();
    }

    @Override
    public Duration lease() {
        return client.lease();
    }

    @Override
    public Duration requestTimeout() {
        return client.requestTimeout();
    }

    @Override
    public boolean isClosed() {
        return client.isClosed();
    }
}
