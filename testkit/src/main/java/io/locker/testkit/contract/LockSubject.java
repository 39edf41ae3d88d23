package io.locker.testkit.contract;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.spi.Capabilities;
import io.locker.spi.Capability;
import io.locker.testkit.fault.ClientFaultInjector;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An initially empty backend for one test, with methods to open clients and inject faults into them.
 *
 * <p>A subject reports what it supports through {@link #faults()}, {@link #address()} and {@link #leftovers()}. Tests
 * that need an unsupported feature are skipped, with a reason.
 */
public interface LockSubject extends AutoCloseable {

    /**
     * Opens a client that shares only the backend with other clients, as if it ran in another process.
     *
     * @param options the options of the client
     * @return the client and its fault injector; the suite closes the client
     */
    Client open(LockerOptions options);

    /**
     * Returns the faults that this subject can inject into a client.
     *
     * @return the supported kinds of fault
     */
    Set<Fault> faults();

    /**
     * Returns the address at which another process on this machine reaches the same backend.
     *
     * @return an address for {@link Locker#open(String)}; empty if no other process can reach the backend
     */
    Optional<String> address();

    /**
     * Returns everything that the backend still stores, such as locks, sessions and wake-ups.
     *
     * @return one entry for each stored item; empty if the subject cannot inspect the backend
     */
    Optional<List<String>> leftovers();

    /**
     * Returns whether the backend can handle hundreds of writes within a few seconds. If not, the tests that need so
     * many are skipped.
     *
     * @return true, unless overridden
     */
    default boolean supportsManyWrites() {
        return true;
    }

    /**
     * Returns whether the backend can store a value with a free lock, which jobs need. If not, their tests are skipped.
     *
     * @param declared what the backend declares
     * @return whether the backend has a clock or a queue, unless overridden
     */
    default boolean supportsJobs(Capabilities declared) {
        return declared.has(Capability.STORE_TIME) || declared.has(Capability.FIFO);
    }

    /**
     * Returns the uncertainty of the backend's clock, by which tests widen their bounds of times.
     *
     * @return zero, unless overridden
     */
    default Duration clockUncertainty() {
        return Duration.ZERO;
    }

    /**
     * Runs an action that freezes a client's process. A backend that a client blocks during its writes, such as a
     * shared file, overrides this method to run the action while no client writes.
     *
     * @param freeze returns when the process has stopped
     */
    default void betweenWrites(Runnable freeze) {
        freeze.run();
    }

    /** Disposes of the backend and all its data. */
    @Override
    void close();

    /**
     * One client of the backend.
     *
     * @param locker the client
     * @param faults the client's fault injector, which throws {@link UnsupportedOperationException} for faults that the
     *     subject does not support
     */
    record Client(Locker locker, ClientFaultInjector faults) {

        /**
         * Returns a lock of this client.
         *
         * @param name the name of the lock
         * @return the lock
         */
        public DistributedLock lock(String name) {
            return locker.lock(name);
        }
    }
}
