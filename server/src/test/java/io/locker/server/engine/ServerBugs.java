package io.locker.server.engine;

import io.locker.api.BackendUnavailableException;
import io.locker.replica.LogEntry;
import io.locker.replica.LogEntryCodec;
import io.locker.server.engine.SimulatedLog.Snapshot;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.SessionEvent;
import io.locker.service.ServiceMessage.SessionResumed;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.Reply;
import io.locker.statemachine.TableSnapshot;
import io.locker.statemachine.UnreadableDataException;
import io.locker.testsupport.sim.table.ServiceWorld;
import io.locker.testsupport.sim.world.PlantedBug;
import io.locker.testsupport.sim.world.SeededRandom;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Planted bugs, which are applied to the inputs and outputs of nodes; the nodes' own code is unchanged. */
final class ServerBugs {
    private final ServiceWorld world;
    private final SeededRandom dice;
    /** The listener for each session's events, if a bug overrides the node's own routing. */
    private final Map<String, ServiceListener> told = new HashMap<>();

    /** The sequence number of each connection. */
    private final Map<ServiceListener, Integer> lines = new HashMap<>();

    ServerBugs(ServiceWorld world, SeededRandom dice) {
        this.world = world;
        this.dice = dice;
    }

    private boolean has(PlantedBug bug) {
        return world.has(bug);
    }

    // Entries and snapshots.

    /** Returns the entry that the majority actually stores, after any planted bug. */
    byte[] kept(byte[] entry, LockTable table) {
        if (has(PlantedBug.EXPIRY_UNCHECKED)) {
            return changed(
                    entry,
                    command -> command instanceof Command.ExpireSession expire
                            ? table.session(expire.session())
                                    .<Command>map(
                                            now -> new Command.ExpireSession(now.session(), now.beat(), table.term()))
                                    .orElse(command)
                            : command);
        }
        if (has(PlantedBug.DEAD_NEVER_BURIED)) {
            return changed(entry, command -> command instanceof Command.ExpireSession ? new Command.Tick() : command);
        }
        if (has(PlantedBug.LIFT_FORGOTTEN)) {
            return changed(entry, command -> command instanceof Command.RaiseTokens ? new Command.Tick() : command);
        }
        return entry;
    }

    /**
     * Returns what the log accepts from a leader without a majority: its session expiries, if terms are not checked.
     */
    Optional<byte[]> lateExpiries(byte[] entry) {
        if (!has(PlantedBug.EXPIRY_UNCHECKED)) {
            return Optional.empty();
        }
        ServerLogEntry read = ServerLogEntry.decode(entry);
        List<Command> expiries = read.entry().commands().stream()
                .filter(Command.ExpireSession.class::isInstance)
                .toList();
        return expiries.isEmpty() ? Optional.empty() : Optional.of(encoded(read.time(), "nobody", read, expiries));
    }

    private static byte[] changed(byte[] entry, UnaryOperator<Command> change) {
        ServerLogEntry read = ServerLogEntry.decode(entry);
        List<Command> commands = read.entry().commands().stream().map(change).toList();
        return encoded(read.time(), read.entry().writer(), read, commands);
    }

    private static byte[] encoded(long time, String writer, ServerLogEntry read, List<Command> commands) {
        LogEntry entry = new LogEntry(
                writer,
                read.entry().number(),
                commands,
                read.entry().mark(),
                read.entry().digest());
        return ("locker-entry 1 " + time + '\n' + LogEntryCodec.encode(entry)).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the entry that one node actually applies, after any planted bug. */
    byte[] applied(byte[] entry) {
        boolean skips = has(PlantedBug.REPLICA_SKIPS_ENTRY) && dice.chance(20);
        boolean twice = has(PlantedBug.REPLICA_APPLIES_TWICE) && dice.chance(20);
        if (!skips && !twice && !has(PlantedBug.REPLICA_TAKES_ITS_TIME)) {
            return entry;
        }
        ServerLogEntry read = ServerLogEntry.decode(entry);
        List<Command> commands =
                new ArrayList<>(skips ? List.of() : read.entry().commands());
        if (twice) {
            commands.addAll(read.entry().commands());
        }
        long time = read.time() + (skips || twice ? 0 : dice.below(1_000));
        // The entry no longer has the commands that its writer waits for, so it must not name that writer.
        return encoded(time, skips || twice ? "nobody" : read.entry().writer(), read, commands);
    }

    /** Returns the snapshot that a node actually reads, after any planted bug. */
    Snapshot read(Snapshot snapshot) {
        boolean queue = has(PlantedBug.SNAPSHOT_FORGETS_QUEUE);
        if (snapshot.index() == 0 || (!queue && !has(PlantedBug.SNAPSHOT_FORGETS_REPLIES))) {
            return snapshot;
        }
        List<String> lines = new ArrayList<>(snapshot.text().lines().toList());
        String[] head = lines.remove(0).split(" ", 5); // version, index, digest, and perhaps a mark
        lines.removeIf(line -> line.startsWith(queue ? "wait " : "reply "));
        lines.set(lines.size() - 1, "end " + (lines.size() - 1));
        String mark = head.length > 4 ? " " + head[4] : "";
        TableSnapshot.Digest digest = new TableSnapshot.Digest();
        digest.accept(head[2] + mark);
        lines.forEach(digest);
        lines.add(0, head[0] + " 1 " + head[2] + " " + Long.toHexString(digest.value()) + mark);
        Snapshot changed = new Snapshot(snapshot.index(), String.join("\n", lines) + "\n");
        try {
            return changed.table().index() > 0 ? changed : snapshot;
        } catch (UnreadableDataException e) {
            return snapshot; // an unheld lock without waiters would be detected immediately
        }
    }

    // Time and majorities.

    /** How much faster the clocks of nodes run than they should. */
    long speedOfClocks() {
        return has(PlantedBug.LIVING_BURIED) ? 2 : 1;
    }

    /** Returns whether a node confirms its leadership without asking a majority. */
    boolean confirmsAlone() {
        return has(PlantedBug.BEAT_ACKNOWLEDGED_ALONE);
    }

    /** Sends a heartbeat for every session, whether or not its client is alive. */
    void beatForAll(SimulatedCluster cluster) {
        if (has(PlantedBug.EXPIRY_BEGINS_ANEW)) {
            List<ServiceCall> beats = new ArrayList<>();
            cluster.table()
                    .sessions()
                    .forEach(session -> beats.add(new ServiceCall.ExecuteCommand(
                            beats.size() + 1, new Command.Heartbeat(session.session()))));
            cluster.connect(new DeafListener()).ifPresent(connection -> {
                connection.send(beats);
                connection.close();
            });
        }
    }

    private static final class DeafListener implements ServiceListener {
        @Override
        public void heard(List<ServiceMessage> messages) {}

        @Override
        public void ended(BackendUnavailableException why) {}
    }

    // Messages.

    /** Called when a client opens a connection. */
    void open(ServiceListener line) {
        lines.put(line, lines.size());
    }

    /** Called when a client sends calls. */
    void hear(List<ServiceCall> calls, ServiceListener from) {
        if (!has(PlantedBug.TOLD_ON_THE_OLD_LINE) && !has(PlantedBug.LATE_LINE_TAKES_SESSION)) {
            return;
        }
        for (ServiceCall call : calls) {
            boolean opens = call instanceof ServiceCall.ResumeSession;
            String session = call instanceof ServiceCall.ResumeSession resume
                    ? resume.session()
                    : call instanceof ServiceCall.ExecuteCommand carry
                            ? CommandSessionExtractor.session(carry.command())
                            : null;
            ServiceListener present = session == null ? from : told.putIfAbsent(session, from);
            boolean late = present != null && age(from) < age(present);
            if (session != null && has(PlantedBug.LATE_LINE_TAKES_SESSION) && (opens || late)) {
                told.put(session, from);
            }
        }
    }

    private int age(ServiceListener line) {
        return lines.getOrDefault(line, 0);
    }

    /** Delivers a node's messages to a client. */
    void say(List<ServiceMessage> messages, ServiceListener to) {
        if (told.isEmpty() && !has(PlantedBug.RESUME_FORGETS_GRANTS) && !has(PlantedBug.NO_WAKES_AND_NO_POLL)) {
            to.heard(messages);
            return;
        }
        for (ServiceMessage message : messages) {
            if (message instanceof SessionEvent happened) {
                if (!has(PlantedBug.NO_WAKES_AND_NO_POLL)) {
                    told.getOrDefault(happened.event().session(), to).heard(List.of(message));
                }
            } else if (message instanceof SessionResumed resumed && has(PlantedBug.RESUME_FORGETS_GRANTS)) {
                to.heard(List.of(new SessionResumed(
                        resumed.id(),
                        resumed.alive(),
                        resumed.standings().stream()
                                .filter(standing -> !(standing.reply() instanceof Reply.Granted))
                                .toList())));
            } else {
                to.heard(List.of(message));
            }
        }
    }
}
