package io.locker.testkit.sim.table;

import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.statemachine.LockTable;
import io.locker.testkit.sim.world.SeededRandom;
import java.util.Optional;

/**
 * The service that the processes of a {@link ServiceWorld} ask. The network between them is the world's; what happens
 * inside the service is its own.
 */
public interface SimLockService {

    /** The world begins. */
    void begin();

    /**
     * A process wants a connection.
     *
     * @param listener hears what the service says; the world carries it to the process
     * @return where to say what the process says; empty if nobody is there who serves
     */
    Optional<ServiceConnection> connect(ServiceListener listener);

    /**
     * Something goes wrong inside the service.
     *
     * @param dice decides what it is
     */
    void fail(SeededRandom dice);

    /** From now on nothing goes wrong, and what went wrong is mended. */
    void heal();

    /**
     * Returns what the service has promised.
     *
     * @return the table that counts
     */
    LockTable table();
}
