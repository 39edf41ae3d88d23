package io.locker.server.engine;

import io.locker.server.engine.Backup.InitialLogState;
import io.locker.server.log.LogStateMachine;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.testsupport.sim.table.LogEntryChecker;
import io.locker.testsupport.sim.table.ServiceWorld;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.Violation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The committed entries of the simulated cluster. They are applied to a reference table, with which the nodes' tables
 * are compared.
 */
final class SimulatedLog {
    /** How many entries lie between two comparisons. */
    private static final int COMPARED = 4;

    /** A node's snapshot of its table after an entry. */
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
    /** The digest of the reference table after each entry; 0 for entries that are not compared. */
    private final List<Long> digests = new ArrayList<>();

    private Snapshot beginning = Snapshot.NONE;
    private ReplicatedLockTable reference = new ReplicatedLockTable();

    SimulatedLog(ServiceWorld world, ServerBugs bugs) {
        this.world = world;
        this.bugs = bugs;
        checker = new LogEntryChecker(world.holds()::broken);
    }

    /** Returns the initial snapshot of an empty node. */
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

    /** Commits an entry, which can then never be lost. */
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

    /** Compares a node's table after an entry with the reference table. */
    void compare(ServerEngine node, long index) {
        if (index % COMPARED == 0 && !node.ask(LockTable::digest).equals(digests.get(place(index)))) {
            throw new Violation(CheckedProperty.REPLICAS, "Two replicas differ. index=" + index);
        }
    }

    /** Simulates the loss of all nodes: a new log starts from the remaining data, without the latest entries. */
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
