package io.locker.testsupport.sim.table;

import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.statemachine.LockTable;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.Optional;

/**
 * The service that the processes of a {@link ServiceWorld} use. The world simulates the network between the processes
 * and the service; the service simulates its own internals.
 */
public interface SimLockService {

    /** Starts the service when the world begins. */
    void begin();

    /**
     * Opens a connection for a process.
     *
     * @param listener the receiver of the service's messages, which the world delivers to the process
     * @return the receiver of the process's messages; empty if no server is available
     */
    Optional<ServiceConnection> connect(ServiceListener listener);

    /**
     * Injects a fault into the service.
     *
     * @param dice the random number generator that selects the fault
     */
    void fail(SeededRandom dice);

    /** Stops injecting faults, and repairs the existing ones. */
    void heal();

    /**
     * Returns the service's authoritative lock table.
     *
     * @return the lock table
     */
    LockTable table();
}
