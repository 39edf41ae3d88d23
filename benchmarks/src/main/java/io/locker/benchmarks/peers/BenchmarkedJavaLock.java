package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.BenchmarkedLock;
import java.util.concurrent.locks.Lock;

/** A section that is a {@link Lock}, as most libraries have it. */
record BenchmarkedJavaLock(Lock lock) implements BenchmarkedLock {

    @Override
    public void enter() throws InterruptedException {
        lock.lockInterruptibly();
    }

    @Override
    public void leave() {
        lock.unlock();
    }
}
