package io.locker.jdbc.failover;

import io.locker.api.LockException;
import io.locker.spi.StoreSessions.NewSession;

/** The SQL with which one product identifies its server, and keeps the {@link ServerRecord} in a row of no lock. */
public interface ServerRecordStore {
    /** Ends the holder's name in the row of a session whose lease does not lengthen a pause. */
    String SHORT_PAUSE = " +short-pause";

    /**
     * The present server and the stored record.
     *
     * @param isSame an SQL condition that holds while a statement reaches this server with these settings
     * @param stored the record; empty if there is none
     * @param longestLease that of the stored sessions that count, in microseconds
     * @param now the server's time in microseconds
     */
    record Reading(Server server, String isSame, String stored, long longestLease, long now) {}

    /** Reads the server and the record. */
    Reading read();

    /** Writes the record, unless it or the server has changed since the reading. */
    void replace(Reading reading, String record);

    /** Returns whether a statement has changed nothing because a condition of {@link FailoverPause} was false. */
    boolean isUnmetCondition(LockException failure);

    /** Returns the holder's name for the row of a session. */
    static String holderOf(NewSession session) {
        return session.grantPause().equals(session.timeToLive()) ? session.holder() : session.holder() + SHORT_PAUSE;
    }
}
