package io.locker.server.engine;

import io.locker.service.ServiceCall;
import io.locker.statemachine.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that wait to be appended, and the entries in flight. All waiting calls go into the next entry. Batching
 * needs no timer: calls accumulate while the few allowed entries are in flight.
 */
final class AppendBacklog {
    private final ServerLimits.EntryLimits limits;
    private final ArrayDeque<ClientCall> waiting = new ArrayDeque<>();
    private final TreeMap<Long, AppendBatch> underWay = new TreeMap<>();
    private int calls;
    private long characters;
    private long numbers;
    private long latest;

    AppendBacklog(ServerLimits.EntryLimits limits) {
        this.limits = limits;
    }

    void add(ClientCall call) {
        waiting.add(call);
        calls++;
        characters += call.text().length();
    }

    /** Returns the number of calls that are waiting or in flight. */
    int calls() {
        return calls;
    }

    /** Returns the total length of their commands. */
    long characters() {
        return characters;
    }

    /** Returns their commands. */
    Stream<Command> commands() {
        return Stream.concat(waiting.stream(), underWay.values().stream().flatMap(batch -> batch.calls().stream()))
                .map(call -> ((ServiceCall.ExecuteCommand) call.call()).command());
    }

    boolean hasRoom() {
        return underWay.size() < limits.underWay();
    }

    boolean hasWork() {
        return !waiting.isEmpty();
    }

    /** Returns the waiting call if it is the only one and no entry is in flight. */
    @Nullable
    ClientCall onlyCall() {
        return waiting.size() == 1 && underWay.isEmpty() ? waiting.element() : null;
    }

    /** Returns the call that has waited longest; null if none waits. */
    @Nullable
    ClientCall firstCall() {
        return waiting.peek();
    }

    /** Returns the time of the latest entry; 0 if that entry is believed to have failed. */
    long latest() {
        return latest;
    }

    /** Builds the next entry from the server's own commands and the waiting calls; returns null if there are none. */
    @Nullable
    AppendBatch next(long term, long time, List<Command> chores) {
        if (chores.isEmpty() && waiting.isEmpty()) {
            return null;
        }
        List<ClientCall> taken = new ArrayList<>();
        int length = 0;
        while (!waiting.isEmpty() && taken.size() + chores.size() < limits.commands() && length < limits.characters()) {
            ClientCall call = waiting.remove();
            length += call.text().length();
            taken.add(call);
        }
        numbers++;
        latest = time;
        AppendBatch batch = new AppendBatch(numbers, term, time, chores, taken);
        underWay.put(numbers, batch);
        return batch;
    }

    /** Removes and returns an entry that was applied or has failed; returns null if it was already abandoned. */
    @Nullable
    AppendBatch take(long number) {
        AppendBatch batch = underWay.remove(number);
        if (batch != null) {
            batch.calls().forEach(this::forget);
        }
        return batch;
    }

    /** Called when an entry has failed, so that the time-driven changes that it would have made are tried again. */
    void forgetLatest() {
        latest = 0;
    }

    /** Drops the matching calls that have not been appended yet. */
    void drop(Predicate<ClientCall> which) {
        waiting.stream().filter(which).forEach(this::forget);
        waiting.removeIf(which);
    }

    private void forget(ClientCall call) {
        calls--;
        characters -= call.text().length();
    }

    void clear() {
        waiting.clear();
        underWay.clear();
        calls = 0;
        characters = 0;
        latest = 0;
    }
}
