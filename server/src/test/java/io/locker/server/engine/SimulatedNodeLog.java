package io.locker.server.engine;

import io.locker.server.engine.SimulatedLog.Snapshot;
import io.locker.server.log.LogStateMachine;
import io.locker.server.log.LogStatus;
import io.locker.server.log.ReplicatedLog;
import io.locker.testsupport.sim.table.ServiceWorld;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.OrderedDelivery;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.sim.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One node's view of the simulated log. */
final class SimulatedNodeLog implements ReplicatedLog {
    private static final long AGAIN = 30 * EventScheduler.MILLI;
    private static final long GIVE_UP = 300 * EventScheduler.MILLI;

    /** A node that lacks this many entries gets a snapshot instead. */
    private static final int MOST_SENT = 30;

    /** An entry of this node that it has not applied yet. */
    private static final class Append {
        final byte[] entry;
        final Consumer<AppendFailure> failed;
        /** The entry's index; 0 until it is committed. */
        long index;

        Append(byte[] entry, Consumer<AppendFailure> failed) {
            this.entry = entry;
            this.failed = failed;
        }
    }

    private final SimulatedCluster cluster;
    private final ServiceWorld world;
    private final SimulatedNode node;
    private final SimProcess host;
    private final SeededRandom dice;
    private final NetworkLink link;
    /** The simulated log thread, which runs tasks in order. */
    private final OrderedDelivery thread;

    private final List<Append> underWay = new ArrayList<>();
    private @Nullable LogStateMachine machine;
    private Snapshot disk;
    private long applied;
    private long term;
    private boolean leads;

    SimulatedNodeLog(SimulatedCluster cluster, SimulatedNode node, Snapshot disk) {
        this.cluster = cluster;
        this.node = node;
        this.disk = disk;
        world = cluster.world();
        host = node.host();
        dice = world.dice().split();
        link = world.newLink(dice);
        thread = new OrderedDelivery(world.timeline(), host::run);
    }

    ReplicatedLog open(LogStateMachine opened) {
        machine = opened;
        load(disk);
        return this;
    }

    private LogStateMachine machine() {
        return Objects.requireNonNull(machine);
    }

    private void load(Snapshot snapshot) {
        cluster.bugs().read(snapshot).loadInto(machine());
        applied = snapshot.index();
    }

    /** Returns the state that survives a crash. */
    Snapshot disk() {
        return disk;
    }

    /** Returns whether the node is the leader of a term, even if it has not learned that yet. */
    boolean leadsIn(long present) {
        return node.isReachable() && (leads || term < present);
    }

    // Notifications from the cluster.

    /** Learns the current term, its leader and the end of the log, unless the network loses the message. */
    void learn(long present, SimulatedNode leader, long end) {
        long delay = node.isCutOff() ? NetworkLink.NEVER : link.fate(false);
        if (delay != NetworkLink.NEVER) {
            thread.after(delay, () -> follow(present, leader, end));
        }
    }

    private void follow(long present, SimulatedNode leader, long end) {
        if (present < term) {
            return;
        }
        boolean isNew = present > term;
        if (isNew) {
            stepDown();
            term = present;
            machine().leaderChanged(leader == node ? Optional.empty() : Optional.of(leader.name()));
        }
        applyUpTo(end);
        if (isNew && leader == node) {
            leads = true;
            machine().becameLeader(term);
        }
    }

    /** Eventually steps down if the node cannot reach any other. */
    void doubt() {
        if (node.isCutOff() && dice.chance(10)) {
            thread.after(0, this::stepDown);
        }
    }

    private void stepDown() {
        if (!leads) {
            return;
        }
        leads = false;
        boolean failsFirst = dice.chance(500);
        if (!failsFirst) {
            machine().lostLeadership();
        }
        List<Append> lost = List.copyOf(underWay);
        underWay.clear();
        lost.forEach(append -> append.failed.accept(AppendFailure.UNKNOWN));
        if (failsFirst) {
            machine().lostLeadership();
        }
    }

    private void applyUpTo(long end) {
        if (end - applied > MOST_SENT) {
            Snapshot newest = cluster.newestSnapshot();
            if (newest.index() > applied && newest.index() <= end) {
                load(newest);
            }
        }
        while (applied < end) {
            applied++;
            long index = applied;
            underWay.removeIf(append -> append.index == index);
            cluster.log().applyTo(machine(), index);
            cluster.log().compare(node.engine(), index);
        }
    }

    // Operations on the log.

    @Override
    public void append(long inTerm, byte[] entry, Consumer<AppendFailure> failed) {
        boolean busy = !world.isHealed() && dice.chance(5);
        if (!leads || inTerm != term || busy) {
            host.after(0, () -> failed.accept(AppendFailure.NOT_APPENDED));
            return;
        }
        Append append = new Append(entry, failed);
        underWay.add(append);
        replicate(append);
    }

    /** Replicates an entry and all earlier ones, retrying until a majority has them. */
    private void replicate(Append append) {
        long delay = link.fate(true);
        world.timeline().after(Math.max(0, delay), () -> {
            if (append.index > 0 || !underWay.contains(append) || host.isGone()) {
                return;
            }
            if (delay != NetworkLink.NEVER && cluster.hasMajority(node, term)) {
                keepUpTo(append);
                cluster.spread();
            } else {
                cluster.bugs().lateExpiries(append.entry).ifPresent(cluster.log()::keep);
                world.timeline().after(AGAIN, () -> replicate(append));
            }
        });
    }

    private void keepUpTo(Append last) {
        for (Append append : underWay) {
            if (append.index == 0) {
                cluster.log().keep(append.entry);
                append.index = cluster.log().end();
            }
            if (append == last) { // compared by identity
                return;
            }
        }
    }

    /** Commits some of the uncommitted entries, because the newly elected leader may have them. */
    void leaveSome(long present) {
        List<Append> unknown =
                underWay.stream().filter(append -> append.index == 0).toList();
        int known = term == present ? dice.below(unknown.size() + 1) : 0;
        if (known > 0) {
            keepUpTo(unknown.get(known - 1));
        }
    }

    @Override
    public void confirmLeadership(Consumer<Boolean> done) {
        if (cluster.bugs().confirmsAlone()) {
            host.after(0, () -> done.accept(true));
            return;
        }
        boolean[] told = {false};
        Consumer<Boolean> once = led -> {
            if (!told[0]) {
                told[0] = true;
                done.accept(led);
            }
        };
        long asked = term;
        long out = link.fate(true);
        long back = link.fate(false);
        if (out != NetworkLink.NEVER && back != NetworkLink.NEVER) {
            world.timeline().after(out, () -> {
                long end = cluster.log().end();
                if (cluster.hasMajority(node, asked)) {
                    thread.after(back, () -> {
                        applyUpTo(end);
                        once.accept(true);
                    });
                }
            });
        }
        host.after(GIVE_UP, () -> once.accept(false));
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        disk = Snapshot.of(applied, machine().save());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public LogStatus status() {
        return new LogStatus(
                node.name(),
                new LogStatus.Term(term, Optional.empty()),
                List.of(),
                new LogStatus.Progress(applied, true),
                Optional.empty());
    }

    @Override
    public CompletableFuture<Void> add(String address) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> remove(String address) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> transferTo(String address) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Void> handOver() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
        // The node ends with its machine.
    }
}
