package io.locker.server.engine;

import io.locker.statemachine.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Calls that wait for the log, and entries that are under way. Whatever has arrived goes into the next entry. No caller
 * waits for a timer: while a few entries are under way, the next one fills by itself.
 */
final class AppendBacklog {
    private final ServerLimits.EntryLimits limits;
    private final ArrayDeque<ClientCall> waiting = new ArrayDeque<>();
    private final TreeMap<Long, AppendBatch> underWay = new TreeMap<>();
    private int calls;
    private long numbers;
    private long latest;

    AppendBacklog(ServerLimits.EntryLimits limits) {
        this.limits = limits;
    }

    void add(ClientCall call) {
        waiting.add(call);
        calls++;
    }

    /** Returns how many calls wait or are under way. */
    int calls() {
        return calls;
    }

    boolean hasRoom() {
        return underWay.size() < limits.underWay();
    }

    boolean hasWork() {
        return !waiting.isEmpty();
    }

    /** Returns the call that waits, if it is the only one and no entry is under way. */
    @Nullable
    ClientCall onlyCall() {
        return waiting.size() == 1 && underWay.isEmpty() ? waiting.element() : null;
    }

    /**
     * Returns the time of the latest entry that was made; 0 if its commands will not be applied, as far as is known.
     */
    long latest() {
        return latest;
    }

    /** Makes the next entry of the server's own commands and of what has arrived; null if that is nothing. */
    @Nullable
    AppendBatch next(long term, long time, List<Command> chores) {
        if (chores.isEmpty() && waiting.isEmpty()) {
            return null;
        }
        List<ClientCall> taken = new ArrayList<>();
        int characters = 0;
        while (!waiting.isEmpty()
                && taken.size() + chores.size() < limits.commands()
                && characters < limits.characters()) {
            ClientCall call = waiting.remove();
            characters += call.text().length();
            taken.add(call);
        }
        numbers++;
        latest = time;
        AppendBatch batch = new AppendBatch(numbers, term, time, chores, taken);
        underWay.put(numbers, batch);
        return batch;
    }

    /** An entry was applied, or will not be as far as is known; null if it was given up before. */
    @Nullable
    AppendBatch take(long number) {
        AppendBatch batch = underWay.remove(number);
        if (batch != null) {
            calls -= batch.calls().size();
        }
        return batch;
    }

    /** An entry failed: what it was to bring about in time is to be tried again. */
    void forgetLatest() {
        latest = 0;
    }

    /** Forgets some of the calls that were not appended yet. */
    void drop(Predicate<ClientCall> which) {
        int before = waiting.size();
        waiting.removeIf(which);
        calls -= before - waiting.size();
    }

    void clear() {
        waiting.clear();
        underWay.clear();
        calls = 0;
        latest = 0;
    }
}
