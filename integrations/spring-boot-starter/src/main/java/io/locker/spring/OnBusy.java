package io.locker.spring;

import io.locker.api.LockTimeoutException;

/** The behaviour of a {@link Locked} method when the lock is busy. A failure of the backend is always thrown. */
public enum OnBusy {
    /** Fails with a {@link LockTimeoutException}, which names the holder. */
    THROW,
    /** Returns nothing: {@code void}, an empty {@code Optional}, {@code Mono} or {@code Flux}, or a future of null. */
    SKIP,
    /** Calls {@link Locked#fallback()} without the lock. Its own annotations, such as {@code @Transactional}, apply. */
    FALLBACK
}
