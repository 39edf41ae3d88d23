package io.locker.driver;

import io.locker.api.Loss;

/**
 * Receives a hold's events from its claim and its session. The caller may hold a driver's mutex, so nothing here
 * blocks.
 */
public interface HoldListener {

    /** Called when another claim has started to wait for the lock. */
    void contended();

    /** Called when the backend has ended the grant. If the session is lost too, its reason takes precedence. */
    void takenAway(Loss.Reason reason, String detail);

    /** Marks the hold as lost; only the first reason is recorded. */
    void lose(Loss.Reason reason, String detail);
}
