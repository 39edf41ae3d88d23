package io.locker.testsupport.sim.table;

import io.locker.api.LockName;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Invariants;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.TokenOrderCheck;
import io.locker.testsupport.sim.world.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Checks the effect of each log entry on the table: grant order, tokens, and the atomicity of claims on several locks.
 */
public final class LogEntryChecker {
    /** What is known of one lock. */
    private static final class LockHistory {
        final List<ClaimId> arrivals = new ArrayList<>();
        final TokenOrderCheck tokens;

        LockHistory(LockName name) {
            tokens = new TokenOrderCheck(name);
        }
    }

    private final Map<String, LockHistory> books = new TreeMap<>();
    private final LongConsumer broken;

    /**
     * Creates a checker for an empty log.
     *
     * @param broken a callback that receives the token of each hold that is broken
     */
    public LogEntryChecker(LongConsumer broken) {
        this.broken = broken;
    }

    private LockHistory book(LockName name) {
        return books.computeIfAbsent(name.value(), absent -> new LockHistory(name));
    }

    /**
     * Records that a command was applied, and checks its effect.
     *
     * @param table the table to which the command was applied
     * @param command the command
     * @param step the result of the command
     */
    public void applied(LockTable table, Command command, LockTable.CommandResult step) {
        try {
            Invariants.check(table);
        } catch (IllegalStateException e) {
            throw new Violation(CheckedProperty.MACHINE, "The lock table is inconsistent. why=" + e.getMessage());
        }
        if (command instanceof Command.Acquire acquire && !(step.reply() instanceof Reply.Busy)) {
            arrived(acquire);
        }
        for (Event event : step.events()) {
            switch (event) {
                case Event.Granted granted -> {
                    checkOrder(table, granted);
                    book(granted.lock()).tokens.granted(List.of(granted.grant()));
                    checkTogether(table, granted);
                }
                case Event.Converted converted -> book(converted.lock()).tokens.granted(List.of(converted.grant()));
                case Event.Broken note ->
                    book(note.lock()).tokens.of(note.claim()).forEach(broken::accept);
                case Event.Settled _, Event.Contended _, Event.SessionEnded _ -> {}
            }
        }
        forgetDepartedClaims(table);
    }

    /** A claim that has left a queue, as when its session expires, can rejoin it at the end under the same id. */
    private void forgetDepartedClaims(LockTable table) {
        books.forEach((name, book) -> {
            LockView lock = table.lock(new LockName(name)).orElse(null);
            book.arrivals.removeIf(id -> lock == null || lock.position(id).isEmpty());
        });
    }

    private void arrived(Command.Acquire acquire) {
        Claim claim = acquire.claim();
        List<LockName> names = new ArrayList<>(claim.together());
        names.add(acquire.lock());
        for (LockName name : names) {
            List<ClaimId> arrivals = book(name).arrivals;
            if (!arrivals.contains(claim.id())) {
                arrivals.add(claim.id());
            }
        }
    }

    /** Whoever came earlier and still waits was passed over. */
    private void checkOrder(LockTable table, Event.Granted granted) {
        LockHistory book = book(granted.lock());
        ClaimId id = granted.claim();
        LockView lock = table.lock(granted.lock()).orElse(null);
        if (lock != null) {
            book.arrivals.removeIf(other -> lock.position(other).isEmpty() && !other.equals(id));
        }
        int place = book.arrivals.indexOf(id);
        if (place > 0 && lock != null && lock.grant(id).isPresent()) {
            throw new Violation(
                    CheckedProperty.FIFO,
                    "A claim was granted before an earlier claim. name=" + granted.lock() + " claim=" + id + " earlier="
                            + book.arrivals.get(0));
        }
        book.arrivals.remove(id);
    }

    private static void checkTogether(LockTable table, Event.Granted granted) {
        ClaimId id = granted.claim();
        boolean held = holds(table, granted.lock(), id);
        for (LockName other : granted.grant().claim().together()) {
            if (held != holds(table, other, id)) {
                throw new Violation(
                        CheckedProperty.ALL_OR_NOTHING,
                        "A claim on several locks was granted only some of them. claim=" + id + " lock=" + other);
            }
        }
    }

    private static boolean holds(LockTable table, LockName name, ClaimId id) {
        return table.lock(name).flatMap(lock -> lock.grant(id)).isPresent();
    }

    /**
     * Records that the log has lost its latest entries.
     *
     * @param table the table after the loss
     */
    public void restored(LockTable table) {
        books.forEach((name, book) -> {
            book.arrivals.clear();
            table.lock(new LockName(name))
                    .ifPresent(lock -> lock.queue().forEach(claim -> book.arrivals.add(claim.id())));
        });
    }
}
