package io.locker.client;

import io.locker.driver.PartitionRouter;
import io.locker.driver.SessionDriver;
import io.locker.driver.SessionPool;
import io.locker.internal.concurrent.Uninterruptibly;
import io.locker.spi.TimeSource;

/**
 * Suspends a client on request, by running its idle checks in quick succession. A session or a store counts as idle
 * only if it was unused between two checks, so a call that has just begun is not disturbed.
 */
final class ClientSuspension {
    private static final long CHECK_INTERVAL = 50_000_000L;

    /** An idle client needs three checks. The others let it return its kept locks first. */
    private static final int CHECKS = 10;

    private ClientSuspension() {}

    /** Returns whether the backend was suspended. */
    static boolean suspend(SessionPool sessions, PartitionRouter router, TimeSource threadTime) {
        for (int check = 0; check < CHECKS; check++) {
            sessions.closeAllIdleSessions();
            if (router.suspendIfIdle(() -> !sessions.sessions().stream().allMatch(SessionDriver::isOver))) {
                return true;
            }
            Uninterruptibly.pause(threadTime, CHECK_INTERVAL);
        }
        return false;
    }
}
