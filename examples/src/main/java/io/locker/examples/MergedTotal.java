package io.locker.examples;

import io.locker.api.MergeBatch;
import java.util.concurrent.atomic.AtomicInteger;

/** A wrong and a right worker that add amounts to a total. */
final class MergedTotal {
    private final AtomicInteger total = new AtomicInteger();

    /** Changes the total before it knows that the whole batch is valid. */
    void addOneByOne(MergeBatch<Integer, String> batch) {
        for (int amount : batch.values()) {
            total.addAndGet(requirePositive(amount)); // wrong: this change stays if a later amount throws
        }
        batch.settleAll("added");
    }

    /** Changes the total once, when nothing else can fail. */
    void addAllOrNothing(MergeBatch<Integer, String> batch) {
        // region merge-right
        int sum = 0;
        for (int amount : batch.values()) {
            sum += requirePositive(amount);
        }
        batch.settleAll("added");
        total.addAndGet(sum); // right: all or nothing
        // endregion
    }

    int total() {
        return total.get();
    }

    private static int requirePositive(int amount) {
        if (amount <= 0) {
            throw new IllegalArgumentException("An amount must be positive. amount=" + amount);
        }
        return amount;
    }
}
