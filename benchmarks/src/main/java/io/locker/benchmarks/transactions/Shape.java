package io.locker.benchmarks.transactions;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** A column of the table: how many threads each change how many of how many accounts. */
enum Shape {
    ONE("one", Shape.ALL_ACCOUNTS, 1, 1),
    TRANSFER("transfer", Shape.ALL_ACCOUNTS, 2, 1),
    ONE_IN_PARALLEL("one, 8 threads", Shape.ALL_ACCOUNTS, 1, 8),
    HOT("one hot account, 8 threads", 1, 1, 8),
    OVERLAPPING("transfers among 10, 8 threads", 10, 2, 8);

    static final int ALL_ACCOUNTS = 20_000;

    final String label;
    final int accounts;
    final int size;
    final int threads;

    Shape(String label, int accounts, int size, int threads) {
        this.label = label;
        this.accounts = accounts;
        this.size = size;
        this.threads = threads;
    }

    /** Returns the accounts of one call, in ascending order. */
    List<Integer> pick() {
        return ThreadLocalRandom.current()
                .ints(0, accounts)
                .distinct()
                .limit(size)
                .sorted()
                .boxed()
                .toList();
    }
}
