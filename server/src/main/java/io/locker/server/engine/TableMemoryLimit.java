package io.locker.server.engine;

import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;

/**
 * Checks whether this node has enough memory for the table to grow. The table's own limits affect the result of a
 * command, so they are equal on all nodes regardless of memory. This limit is instead checked by the leader, before it
 * appends a command.
 */
final class TableMemoryLimit {
    static final long SESSION_BYTES = 600;
    private static final long LOCK_BYTES = 310;
    static final long CLAIM_BYTES = 290;

    /** Text beyond this length adds to the estimated size. */
    private static final int USUAL_TEXT = 25;

    /** The pause between counts, in nanoseconds. Counting a larger table takes longer, so it is done less often. */
    private static final long PAUSE = 100_000_000L;

    private static final long PAUSE_FOR_EACH = 2_000L;

    private final long most;
    private long bytes;
    private long countedAt;
    private boolean counted;

    TableMemoryLimit(long most) {
        this.most = most;
    }

    /** Forces a new count, because commands from other leaders may have been applied. */
    void countAnew() {
        counted = false;
    }

    /** Returns whether a command may be appended: it needs no memory, was applied before, or fits. */
    boolean has(Command command, LockTable table, long now) {
        long more = bytes(command);
        if (more == 0 || isKnown(command, table)) {
            return true;
        }
        if (!counted || (bytes + more > most && now - countedAt >= pause(table))) {
            bytes = count(table);
            countedAt = now;
            counted = true;
        }
        boolean fits = bytes + more <= most;
        bytes += fits ? more : 0;
        return fits;
    }

    private static long pause(LockTable table) {
        return PAUSE + PAUSE_FOR_EACH * (table.locks().size() + table.openSessions());
    }

    /** Returns how many bytes a command may add to the table. */
    private static long bytes(Command command) {
        if (command instanceof Command.OpenSession open) {
            return SESSION_BYTES + text(open.holder());
        }
        if (command instanceof Command.Attach attach) {
            return text(attach.text());
        }
        return command instanceof Command.Acquire acquire
                ? LOCK_BYTES + CLAIM_BYTES + text(acquire.lock().value())
                : 0;
    }

    private static long text(String text) {
        return 2L * Math.max(0, text.length() - USUAL_TEXT);
    }

    /** Returns whether a command is a repeat. It must get its original reply, because its sender may hold the lock. */
    private static boolean isKnown(Command command, LockTable table) {
        return command instanceof Command.OpenSession open
                ? table.session(open.session()).isPresent()
                : command instanceof Command.ClientCommand requested && table.remembers(requested.request());
    }

    private static long count(LockTable table) {
        long bytes = 0;
        for (LockTable.SessionView session : table.sessions()) {
            bytes += SESSION_BYTES + text(session.holder()) + session.claims() * CLAIM_BYTES;
        }
        for (LockView lock : table.locks()) {
            bytes += lockBytes(lock);
        }
        return bytes;
    }

    /** Returns the memory of a lock, excluding its claims. */
    static long lockBytes(LockView lock) {
        return LOCK_BYTES
                + text(lock.name().value())
                + lock.attached().map(value -> text(value.text())).orElse(0L);
    }
}
