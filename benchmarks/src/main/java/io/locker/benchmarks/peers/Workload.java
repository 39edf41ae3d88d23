package io.locker.benchmarks.peers;

/** What the clients of the everyday benchmark do. */
enum Workload {
    /** One thread takes and releases names that were never used before. */
    NEW_NAMES_1(1),
    /** Sixteen threads of one process do the same. */
    NEW_NAMES_16(16),
    /** Four processes of one thread share one lock. */
    TURNS(1);

    private final int threads;

    Workload(int threads) {
        this.threads = threads;
    }

    /** Returns the number of threads in each process. */
    int threads() {
        return threads;
    }
}
