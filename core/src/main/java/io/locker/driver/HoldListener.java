package io.locker.driver;

import io.locker.api.Loss;

/** What a hold hears from its claim and its session. The caller may hold a driver's mutex, so nothing here blocks. */
public interface HoldListener {

    /** Somebody has begun to wait for the lock. */
    void contended();

    /** The backend has ended the grant. If the session is lost too, the reason that counts is the session's. */
    void takenAway(Loss.Reason reason, String detail);

    /** The hold ends against its holder's will; the first reason counts. */
    void lose(Loss.Reason reason, String detail);
}
