package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.BenchmarkedLock;
import io.locker.benchmarks.lab.JavaProcess;
import java.util.Optional;

/** A process that holds a lock, with the lease that the library has unless told otherwise, until it is killed. */
final class LibraryHolderProcess {
    private LibraryHolderProcess() {}

    public static void main(String[] args) throws Exception {
        try (ComparedLocks peer = ComparedLibrary.valueOf(args[0]).open(args[1], Optional.empty())) {
            BenchmarkedLock section = peer.lock(args[2]);
            section.enter();
            JavaProcess.sayAndWait("held");
            section.leave();
        }
    }
}
