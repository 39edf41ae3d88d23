package io.locker.testkit.resource;

import io.locker.api.FencingToken;
import io.locker.testkit.check.ResourceAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/** A fenced resource in the memory of one process. */
public final class MemoryFencedResource implements FencedResource {
    private final ReentrantLock lock = new ReentrantLock();
    private final List<ResourceAccess> accesses = new ArrayList<>();
    private long greatest;

    /** Creates a resource that has not seen any token. */
    public MemoryFencedResource() {}

    @Override
    public boolean access(FencingToken token, String who, ResourceAccess.Kind kind) {
        lock.lock();
        try {
            boolean accepted = token.value() >= greatest;
            greatest = Math.max(greatest, token.value());
            accesses.add(new ResourceAccess(accesses.size() + 1L, token.value(), who, kind, accepted));
            return accepted;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<ResourceAccess> accesses() {
        lock.lock();
        try {
            return List.copyOf(accesses);
        } finally {
            lock.unlock();
        }
    }
}
