package io.locker.server.engine;

import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;

/**
 * An observer of the lock table, which is notified while this node is the leader. Each call blocks the node, so it must
 * return quickly.
 */
public interface TableObserver {
    /**
     * Called when the observer is added, and whenever this node begins a term as the leader.
     *
     * @param table the table, to be read only during the call
     */
    default void begin(LockTable table) {}

    /** Called after a command has been applied, with the table afterwards, to be read only during the call. */
    void applied(Command command, LockTable.CommandResult result, LockTable table);
}
