package io.locker.testsupport.outage;

/** A fault in which a server accepts connections, but completes no write. */
@FunctionalInterface
public interface BlockedWrites extends AutoCloseable {

    /** Ends the fault. */
    @Override
    void close();
}
