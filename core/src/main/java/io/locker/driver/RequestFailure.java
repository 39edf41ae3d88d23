package io.locker.driver;

import io.locker.api.LockException;
import org.jspecify.annotations.Nullable;

/** The failure of a request, and when it happened. */
record RequestFailure(LockException why, long at) {

    /** Returns the exception of a failure that occurred at or after the given time; otherwise null. */
    static @Nullable LockException since(@Nullable RequestFailure failure, long time) {
        return failure != null && failure.at - time >= 0 ? failure.why : null;
    }
}
