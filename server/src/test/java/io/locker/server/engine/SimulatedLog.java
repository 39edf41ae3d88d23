package io.locker.server.engine;

import io.locker.server.engine.Backup.InitialLogState;
import io.locker.server.log.LogStateMachine;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.testkit.sim.table.LogEntryChecker;
import io.locker.testkit.sim.table.ServiceWorld;
import io.locker.testkit.sim.world.CheckedProperty;
import io.locker.testkit.sim.world.Violation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * What a majority of the simulated nodes knows. A table of its own shows what that amounts to; the tables of the nodes
 * are compared with it.
 */
final class SimulatedLog {
    /** How many entries lie between two comparisons. */
    private static final int COMPARED = 4;

    /** What a table was after an entry, as a node wrote it. */
    record Snapshot(long index, String text) {
        static final Snapshot NONE = new Snapshot(0, "");

        static Snapshot of(long index, LogStateMachine.Image image) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try {
                image.writeTo(out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new Snapshot(index, out.toString(StandardCharsets.UTF_8));
        }

        void loadInto(LogStateMachine machine) {
            try {
                if (index > 0) {
                    machine.load(open());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        ReplicatedLockTable table() {
            ReplicatedLockTable read = new ReplicatedLockTable();
            try {
                read.load(open());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return read;
        }

        private InputStream open() {
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private final ServiceWorld world;
    private final ServerBugs bugs;
    private final LogEntryChecker checker;
    private final List<byte[]> entries = new ArrayList<>();
    /** What the table amounted to after each entry; 0 where that is not compared. */
    private final List<Long> digests = new ArrayList<>();

    private Snapshot beginning = Snapshot.NONE;
    private ReplicatedLockTable reference = new ReplicatedLockTable();

    SimulatedLog(ServiceWorld world, ServerBugs bugs) {
        this.world = world;
        this.bugs = bugs;
        checker = new LogEntryChecker(world.holds()::broken);
    }

    /** Returns what a node begins with that has nothing. */
    Snapshot beginning() {
        return beginning;
    }

    LockTable table() {
        return reference.table();
    }

    long end() {
        return beginning.index + entries.size();
    }

    private int place(long index) {
        return (int) (index - beginning.index - 1);
    }

    /** A majority knows an entry: it will never be lost. */
    void keep(byte[] appended) {
        byte[] kept = bugs.kept(appended, table());
        ServerLogEntry read = ServerLogEntry.decode(kept);
        LockTable table = reference.enter(end() + 1, read.time());
        for (Command command : read.entry().commands()) {
            world.trace().detail("log has", end() + 1, command);
            CommandResult step = table.apply(read.time(), command);
            world.trace().detail("table says", table.grants(), step);
            checker.applied(table, command, step);
        }
        entries.add(kept);
        digests.add(end() % COMPARED == 0 ? table.digest() : 0);
    }

    /** Lets a node apply an entry. */
    void applyTo(LogStateMachine machine, long index) {
        machine.apply(index, bugs.applied(entries.get(place(index))));
    }

    /** Compares the table of a node, after an entry, with what it should be. */
    void compare(ServerEngine node, long index) {
        if (index % COMPARED == 0 && !node.ask(LockTable::digest).equals(digests.get(place(index)))) {
            throw new Violation(CheckedProperty.REPLICAS, "Two replicas differ. index=" + index);
        }
    }

    /** All nodes are gone for good: a new log begins with what is left, without the latest entries. */
    void restore(int lost) {
        long last = Math.max(beginning.index + 1, end() - lost);
        InitialLogState left = NodeDataSalvage.read(machine -> {
            beginning.loadInto(machine);
            for (long index = beginning.index + 1; index <= last; index++) {
                machine.apply(index, entries.get(place(index)));
            }
            return table().term();
        });
        beginning = Snapshot.of(left.position().index(), left.image());
        entries.clear();
        digests.clear();
        reference = beginning.table();
        checker.restored(table());
    }
}
