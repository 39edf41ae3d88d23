package io.locker.testkit.contract;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.testkit.fault.ClientFaultInjector;
import io.locker.testkit.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An initially empty backend for one test, with methods to open clients and inject faults into them.
 *
 * <p>What a subject is not able to do it says by {@link #faults()}, {@link #address()} and {@link #leftovers()}; the
 * tests that need it are then skipped, with the reason.
 */
public interface LockSubject extends AutoCloseable {

    /**
     * Opens a client that shares only the backend with other clients, as if it ran in another process.
     *
     * @param options how the client works
     * @return the client and the means to harm it; closed by the suite
     */
    Client open(LockerOptions options);

    /**
     * Returns the faults that this subject can inject into a client.
     *
     * @return the kinds of harm
     */
    Set<Fault> faults();

    /**
     * Returns the address at which another process on this machine reaches the same backend.
     *
     * @return what {@link Locker#open(String)} takes; empty if no other process can reach it
     */
    Optional<String> address();

    /**
     * Returns everything that the backend still stores, such as locks, sessions and wake-ups.
     *
     * @return one entry each; empty if the subject is not able to look
     */
    Optional<List<String>> leftovers();

    /** Disposes of the backend and all its data. */
    @Override
    void close();

    /**
     * One client of the backend.
     *
     * @param locker the client
     * @param faults the means to harm it; those that the subject does not have throw
     *     {@link UnsupportedOperationException}
     */
    record Client(Locker locker, ClientFaultInjector faults) {

        /**
         * Returns a lock of this client.
         *
         * @param name its name
         * @return its description
         */
        public DistributedLock lock(String name) {
            return locker.lock(name);
        }
    }
}
