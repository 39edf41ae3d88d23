package io.locker.replica;

import io.locker.testsupport.OrderedMultiLockContract;
import java.util.UUID;

/** Multi-locks that are taken in order, on a log in memory. */
final class LogOrderedMultiLockTest extends OrderedMultiLockContract {

    @Override
    protected String newAddress() {
        return "memory-log:" + UUID.randomUUID();
    }
}
