package io.locker.testkit.resource;

import io.locker.api.FencingToken;
import io.locker.testkit.check.ResourceAccess;
import java.util.ArrayList;
import java.util.List;

/** A fenced resource in the memory of one process. */
public final class MemoryFencedResource implements FencedResource {
    private final Object lock = new Object();
    private final List<ResourceAccess> accesses = new ArrayList<>();
    private long greatest;

    /** Creates a resource that has not seen any token. */
    public MemoryFencedResource() {}

    @Override
    public boolean access(FencingToken token, String who, ResourceAccess.Kind kind) {
        synchronized (lock) {
            boolean accepted = token.value() >= greatest;
            greatest = Math.max(greatest, token.value());
            accesses.add(new ResourceAccess(accesses.size() + 1L, token.value(), who, kind, accepted));
            return accepted;
        }
    }

    @Override
    public List<ResourceAccess> accesses() {
        synchronized (lock) {
            return List.copyOf(accesses);
        }
    }
}
