package io.locker.testkit.sim.table;

import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.statemachine.LockTable;
import io.locker.testkit.sim.world.SeededRandom;
import java.util.Optional;

/**
 * The service that the processes of a {@link ServiceWorld} use. The network between them is the world's; what happens
 * inside the service is its own.
 */
public interface SimLockService {

    /** Starts the service when the world begins. */
    void begin();

    /**
     * Opens a connection for a process.
     *
     * @param listener hears what the service says; the world carries it to the process
     * @return where to say what the process says; empty if nobody is there who serves
     */
    Optional<ServiceConnection> connect(ServiceListener listener);

    /**
     * Injects a fault into the service.
     *
     * @param dice decides what it is
     */
    void fail(SeededRandom dice);

    /** Stops injecting faults, and repairs the existing ones. */
    void heal();

    /**
     * Returns the service's authoritative lock table.
     *
     * @return the table that counts
     */
    LockTable table();
}
