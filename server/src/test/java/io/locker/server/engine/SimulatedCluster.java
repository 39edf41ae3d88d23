package io.locker.server.engine;

import io.locker.server.engine.SimulatedLog.Snapshot;
import io.locker.server.log.LogException;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.statemachine.LockTable;
import io.locker.testsupport.sim.table.ServiceWorld;
import io.locker.testsupport.sim.table.SimLockService;
import io.locker.testsupport.sim.world.EventScheduler;
import io.locker.testsupport.sim.world.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A simulated cluster of one to three server nodes, with its elections and faults. */
final class SimulatedCluster implements SimLockService {
    private static final int MOST_NODES = 3;
    private static final long LEAST_PAUSE = 10 * EventScheduler.MILLI;
    private static final long LONGEST_PAUSE = 60 * EventScheduler.MILLI;

    private enum Fault {
        /** A node pauses. */
        FREEZE,
        /** A node is partitioned from the others, but clients can still reach it. */
        CUT_OFF,
        /** All connections to a node end. */
        DISCONNECT,
        /** A node crashes, and restarts from its disk. */
        CRASH,
        /** Another node is elected; the old leader learns of it later. */
        ELECT,
        /** All nodes are lost, and a new cluster begins with a back-up. */
        RESTORE
    }

    private final ServiceWorld world;
    private final SeededRandom dice;
    private final ServerBugs bugs;
    private final SimulatedLog log;
    /** The kinds of fault that occur in this run. */
    private final List<Fault> faults;

    private final List<SimulatedNode> nodes = new ArrayList<>();
    private SimulatedNode leader;
    private long term;
    private boolean restores;
    private Optional<LogException> stopped = Optional.empty();

    SimulatedCluster(ServiceWorld world) {
        this.world = world;
        dice = world.dice().split();
        bugs = new ServerBugs(world, dice.split());
        log = new SimulatedLog(world, bugs);
        // Holds longer than a lease reveal whether a partitioned leader keeps dead sessions alive.
        boolean splits = world.habits().pace().holds() >= world.lease();
        faults = splits
                ? List.of(Fault.CUT_OFF)
                : Stream.of(Fault.values()).filter(fault -> dice.chance(400)).toList();
        int size = splits ? MOST_NODES : 1 + dice.below(MOST_NODES);
        for (int i = 0; i < size; i++) {
            nodes.add(new SimulatedNode(this, "n" + i, log.beginning()));
        }
        leader = nodes.get(0);
    }

    ServiceWorld world() {
        return world;
    }

    ServerBugs bugs() {
        return bugs;
    }

    SimulatedLog log() {
        return log;
    }

    @Override
    public LockTable table() {
        return log.table();
    }

    @Override
    public void begin() {
        elect(leader);
        patrol();
    }

    @Override
    public Optional<ServiceConnection> connect(ServiceListener listener) {
        int first = dice.below(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            Optional<ServiceConnection> connection =
                    nodes.get((first + i) % nodes.size()).connect(listener);
            if (connection.isPresent()) {
                return connection;
            }
        }
        return Optional.empty();
    }

    /** Called if a failure stops a node, which must never happen. */
    void stopped(LogException why) {
        stopped = Optional.of(why);
    }

    // Leadership.

    /** Periodically tells all nodes who the leader is, and elects one if there is none. */
    private void patrol() {
        world.timeline().after(dice.between(LEAST_PAUSE, LONGEST_PAUSE), () -> {
            stopped.ifPresent(why -> {
                throw why;
            });
            if (!restores) {
                if (!leader.log().leadsIn(term) && dice.chance(400)) {
                    elect(dice.pick(nodes));
                }
                nodes.forEach(node -> node.log().doubt());
                spread();
                bugs.beatForAll(this);
            }
            patrol();
        });
    }

    /** Tells all nodes the current leader and the end of the log. */
    void spread() {
        nodes.forEach(node -> node.log().learn(term, leader, log.end()));
    }

    private void elect(SimulatedNode next) {
        if (!hasMajority(next)) {
            return;
        }
        leader.log().leaveSome(term);
        term++;
        leader = next;
        world.trace().note("elected", term, next.name());
        spread();
    }

    private boolean hasMajority(SimulatedNode node) {
        long reachable = nodes.stream().filter(SimulatedNode::isReachable).count();
        return node.isReachable() && 2 * reachable > nodes.size();
    }

    /** Returns whether a majority recognizes a node as the leader of a term. */
    boolean hasMajority(SimulatedNode node, long inTerm) {
        return node == leader && inTerm == term && hasMajority(node);
    }

    Snapshot newestSnapshot() {
        return nodes.stream()
                .map(node -> node.log().disk())
                .max(Comparator.comparingLong(Snapshot::index))
                .orElseThrow();
    }

    // Faults.

    @Override
    public void fail(SeededRandom chance) {
        SimulatedNode node = chance.chance(600) ? leader : chance.pick(nodes);
        if (restores || faults.isEmpty() || node.host().isGone()) {
            return;
        }
        Fault fault = chance.pick(faults);
        world.trace().note("fault " + fault, term, node.name());
        long span = chance.between(0, world.lease() * 5);
        switch (fault) {
            case FREEZE -> {
                if (!node.host().isFrozen()) {
                    node.host().freeze(false);
                    world.timeline().after(span / 2, node.host()::thaw);
                }
            }
            case CUT_OFF -> {
                node.cutOff(nodes.size() > 1);
                world.timeline().after(span, () -> node.cutOff(false));
            }
            case DISCONNECT -> node.disconnect();
            case CRASH -> {
                node.crash();
                world.timeline().after(span / 8, () -> startAgain(node));
            }
            case ELECT -> elect(chance.pick(nodes));
            case RESTORE -> restore(chance.below(12));
        }
    }

    private void startAgain(SimulatedNode node) {
        int place = nodes.indexOf(node);
        if (place >= 0 && !restores) {
            nodes.set(place, new SimulatedNode(this, node.name(), node.log().disk()));
        }
    }

    /**
     * Restores as the manual prescribes: all nodes stop permanently, and a new cluster starts after the longest lease
     * in use.
     */
    private void restore(int lost) {
        if (log.end() <= log.beginning().index()) {
            return;
        }
        restores = true;
        nodes.forEach(SimulatedNode::crash);
        world.timeline().after(world.lease(), () -> {
            log.restore(lost);
            nodes.replaceAll(node -> new SimulatedNode(this, node.name(), log.beginning()));
            leader = nodes.get(0);
            restores = false;
            elect(leader);
        });
    }

    @Override
    public void heal() {
        for (SimulatedNode node : List.copyOf(nodes)) {
            node.cutOff(false);
            node.host().thaw();
            if (node.host().isGone()) {
                startAgain(node);
            }
        }
    }
}
