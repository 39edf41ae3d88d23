package io.locker.server.engine;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LimitReachedException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.server.log.ReplicatedLog.AppendFailure;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.statemachine.Reply;
import io.locker.tableclient.ServiceMessageTranslator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a node of the server decides, without threads, clocks and I/O: calls, entries and time go in; entries to append,
 * questions to a majority, and words for clients come out.
 *
 * <ol>
 *   <li>Only what was applied is told, so that a leader that was deposed tells nothing that others do not know. The one
 *       exception is a {@link DeferredRelease}, which grants nothing.
 *   <li>A node serves once the announcement of its own term is applied; then it knows all that was ever told.
 *   <li>A sign of life counts from its arrival and is told after a majority confirmed that this node led after that. So
 *       a new leader, who gives every session its whole lease anew, begins to count later than any client.
 *   <li>A session ends by an entry, which is void if anything of it was applied since the verdict. While that entry is
 *       under way, nothing is told about whether the session lives.
 *   <li>A session is told what happens on the youngest connection that opened or resumed it; the resuming answer says
 *       how all its claims stand, and everything after that follows.
 * </ol>
 */
final class ServerCore {
    private static final long PAUSE = 20_000_000L;
    private static final long NEVER = Long.MAX_VALUE / 4;

    private final String node;
    private final String signature;
    private final ServerLimits limits;
    private final ReplicatedLockTable served = new ReplicatedLockTable();
    private final AppendBacklog backlog;
    private final DeferredRelease deferred;
    private final TableMemoryLimit memoryLimit;
    private final CallsAwaitingLeaderCheck asked = new CallsAwaitingLeaderCheck();
    private final Set<ClientConnectionState> connections = new LinkedHashSet<>();
    private final Set<ClientConnectionState> connectionsWithOutput = new LinkedHashSet<>();
    private final Map<String, ClientConnectionState> connectionsBySession = new HashMap<>();
    private final QueueWaitRecorder waits = new QueueWaitRecorder();
    private final List<TableObserver> observers = new ArrayList<>();
    private TableStatisticsCollector scanner = new TableStatisticsCollector();
    private long opened;
    private SessionExpiry sessionExpiry = new SessionExpiry();
    private @Nullable LeaderTermState leadership;
    private Optional<String> leader = Optional.empty();

    /**
     * Makes the core of a node that has applied nothing.
     *
     * @param node names this node
     * @param signature signs its entries
     * @param limits how much it takes on
     */
    ServerCore(String node, String signature, ServerLimits limits) {
        this.node = node;
        this.signature = signature;
        this.limits = limits;
        backlog = new AppendBacklog(limits.ofEntry());
        deferred = new DeferredRelease(backlog);
        memoryLimit = new TableMemoryLimit(limits.tableBytes());
    }

    ReplicatedLockTable served() {
        return served;
    }

    boolean serves() {
        LeaderTermState now = leadership;
        return now != null && now.serves();
    }

    boolean leads() {
        return leadership != null;
    }

    /** Returns the name of the node that leads, if it is another one and that is known. */
    Optional<String> leader() {
        return leader;
    }

    QueueWaitRecorder waits() {
        return waits;
    }

    void observe(TableObserver observer) {
        observers.add(observer);
        observer.begin(served.table());
    }

    /** Only a node that serves knows the time of the table between entries. */
    TableStatistics scanTable(long now) {
        return serves() ? scanner.advance(served.table(), time(now)) : TableStatistics.EMPTY;
    }

    // Connections.

    ClientConnectionState open() {
        opened++;
        ClientConnectionState connection = new ClientConnectionState(opened, connectionsWithOutput);
        connections.add(connection);
        return connection;
    }

    /** The client's side ended a connection. */
    void closed(ClientConnectionState connection) {
        connections.remove(connection);
        connectionsWithOutput.remove(connection);
        connection.sessions().forEach(session -> connectionsBySession.remove(session, connection));
        connection.sessions().clear();
        backlog.drop(call -> call.connection().equals(connection) && !deferred.is(call));
    }

    int connections() {
        return connections.size();
    }

    /** Ends a connection from this side. */
    void end(ClientConnectionState connection, String why) {
        connection.end(new ClientConnectionState.End(new BackendUnavailableException(why, null), Optional.empty()));
        closed(connection);
        connectionsWithOutput.add(connection);
    }

    /** Returns the connections on which there is something to say, or that ended, since the last call. */
    List<ClientConnectionState> takeConnectionsWithOutput() {
        if (connectionsWithOutput.isEmpty()) {
            return List.of();
        }
        List<ClientConnectionState> taken = List.copyOf(connectionsWithOutput);
        connectionsWithOutput.clear();
        return taken;
    }

    /** Takes a call. */
    void receive(ClientCall call, long now) {
        ClientConnectionState connection = call.connection();
        if (connection.isEnded() || !connections.contains(connection)) {
            return;
        }
        connection.callReceived();
        if (connection.unanswered() > limits.ofConnection().calls()) {
            call.fail(new LimitReachedException(
                    "The connection has too many pending calls. calls=" + connection.unanswered() + " limit="
                            + limits.ofConnection().calls()));
        } else if (backlog.calls() + asked.size() + deferred.waiting() >= limits.calls()) {
            call.fail(new BackendUnavailableException(
                    "The server is overloaded; try again later. calls=" + limits.calls(), null));
        } else if (call.call() instanceof ServiceCall.ExecuteCommand carry) {
            carry(call, carry.command(), now);
        } else if (call.call() instanceof ServiceCall.ResumeSession resume) {
            sessionExpiry.sign(resume.session(), served.table(), now);
            asked.add(call);
        } else {
            deferred.afterwards(() -> asked.add(call));
        }
    }

    private void carry(ClientCall call, Command command, long now) {
        if (!ServiceMessageTranslator.isOfClients(command)) {
            call.fail(new NotPermittedException("A client may not send this command. command=" + command, null));
            return;
        }
        if (call.text().length() > limits.ofEntry().longest()) {
            call.fail(new LimitReachedException("The command is too long. characters="
                    + call.text().length() + " limit=" + limits.ofEntry().longest()));
            return;
        }
        String session = CommandSessionExtractor.session(command);
        if (session != null) {
            sessionExpiry.sign(session, served.table(), now);
        }
        if (command instanceof Command.Heartbeat) {
            asked.add(call);
        } else if (memoryLimit.has(command, served.table(), now)) {
            backlog.add(call);
        } else {
            call.fail(new LimitReachedException(
                    "The server has no memory for more sessions or claims; increase its heap size. locks="
                            + served.table().locks().size() + " sessions="
                            + served.table().openSessions() + " limit=" + limits.tableBytes()));
        }
    }

    // The log.

    /** This node leads from now on; entries have a time from the given one on, or from the table's if that is later. */
    void leads(long term, long now, long time) {
        stopLeading(Optional.empty());
        memoryLimit.countAnew();
        leadership = new LeaderTermState(term, now, Math.max(served.table().time(), time));
    }

    /** This node leads no more: ends all connections. */
    void stopLeading(Optional<String> toOther) {
        leadership = null;
        leader = toOther;
        ClientConnectionState.End end = new ClientConnectionState.End(
                new BackendUnavailableException("This node is no longer the leader. node=" + node, null), toOther);
        connections.forEach(connection -> connection.end(end));
        connections.clear();
        connectionsBySession.clear();
        backlog.clear();
        deferred.end();
        asked.clear();
        waits.clear();
        scanner = new TableStatisticsCollector();
        sessionExpiry = new SessionExpiry();
    }

    /** This node is about to hand over: runs something once it owes the log no release. */
    void stopDeferring(Runnable then, long now) {
        deferred.pause(now);
        deferred.afterwards(then);
    }

    /** Another node leads, or nobody that is known. */
    void follows(Optional<String> other) {
        leader = other;
    }

    /** Returns the next entry to append; null if there is nothing to say or enough is under way. */
    @Nullable
    AppendBatch next(long now) {
        LeaderTermState leading = leadership;
        if (leading == null || !backlog.hasRoom()) {
            return null;
        }
        if (!leading.serves()) {
            return leading.announces(now)
                    ? backlog.next(leading.term(), leading.time(now), announcement(leading, now))
                    : null;
        }
        long time = leading.time(now);
        List<Command> chores =
                sessionExpiry.due(now) - now <= 0 ? sessionExpiry.expireCommands(served.table(), now) : List.of();
        if (chores.isEmpty() && isTickDue(time)) {
            chores = backlog.hasWork() ? List.of() : List.of(new Command.Tick());
        } else if (chores.isEmpty()) {
            deferred.acceptIfAlone(served.table(), time, now);
            if (deferred.isWaitingAlone() && now - deferred.appendAt() < 0) {
                return null;
            }
        }
        return backlog.next(leading.term(), time, chores);
    }

    /**
     * A new leader raises tokens to its time, because the disks may have been rolled back unnoticed. After a restore,
     * it raises them above all that were granted after the back-up.
     */
    private List<Command> announcement(LeaderTermState leading, long now) {
        Command begins = new Command.NewTerm(leading.term());
        if (!served.isRestored()) {
            return List.of(new Command.RaiseTokens(leading.time(now)), begins);
        }
        long highest = Math.max(served.table().grants(), leading.time(now));
        return List.of(new Command.RaiseTokens(Math.min(highest + Backup.STEP, LockTable.MAX_TOKEN_COUNTER)), begins);
    }

    private boolean isTickDue(long time) {
        long next = served.table().nextChange();
        return next != 0 && next <= time && backlog.latest() < next;
    }

    /** An entry of this node will not be applied, as far as is known. */
    void failed(long number, AppendFailure failure, long now) {
        AppendBatch batch = backlog.take(number);
        LeaderTermState leading = leadership;
        if (batch == null || leading == null) {
            return;
        }
        backlog.forgetLatest();
        for (ClientCall call : batch.calls()) {
            call.fail(
                    failure == AppendFailure.NOT_APPENDED
                            ? new BackendUnavailableException(
                                    "The server could not append the command to its log.", null)
                            : new OutcomeUnknownException("The outcome of the command is unknown.", null));
            resumeReadsAfter(call);
        }
        for (Command chore : batch.chores()) {
            if (chore instanceof Command.NewTerm) {
                leading.announceAgain(now + PAUSE);
            } else if (chore instanceof Command.ExpireSession expire) {
                sessionExpiry.takeDeferred(expire.session()).forEach(asked::add);
            }
        }
    }

    private void resumeReadsAfter(ClientCall answered) {
        if (deferred.is(answered)) {
            deferred.end();
        }
    }

    /** Applies an entry. */
    void apply(long index, ServerLogEntry read, long now) {
        LockTable table = served.enter(index, read.time());
        List<Command> commands = read.entry().commands();
        AppendBatch own = read.entry().writer().equals(signature)
                ? backlog.take(read.entry().number())
                : null;
        int chores = own == null ? commands.size() : own.chores().size();
        for (int i = 0; i < commands.size(); i++) {
            Command command = commands.get(i);
            ClientCall call = own == null || i < chores ? null : own.calls().get(i - chores);
            List<Grant> endangered = BrokenHolds.endangeredBy(command, table);
            CommandResult step = table.apply(read.time(), command);
            if (call != null) {
                call.connection().brokenHolds().applied(call.call().id(), step.reply(), endangered);
            }
            if (command instanceof Command.RaiseTokens) {
                served.restored(false);
            }
            tell(command, step, call, now);
        }
        if (commands.isEmpty()) {
            table.apply(read.time(), new Command.Tick());
        }
    }

    private void tell(Command command, CommandResult step, @Nullable ClientCall call, long now) {
        LeaderTermState leading = leadership;
        if (leading == null) {
            return;
        }
        LockTable table = served.table();
        waits.applied(command, step, table, now);
        if (command instanceof Command.NewTerm begun && begun.term() == leading.term()) {
            leading.serve();
            sessionExpiry.begin(table, now);
            observers.forEach(observer -> observer.begin(table));
        }
        for (TableObserver observer : observers) {
            observer.applied(command, step, table);
        }
        ClientConnectionState connection = call == null ? null : call.connection();
        if (command instanceof Command.OpenSession open) {
            sessionExpiry.sign(open.session(), table, now);
            if (connection != null && step.reply() instanceof Reply.Done) {
                attach(open.session(), connection);
            }
        }
        ServiceMessageTranslator words = served.words();
        for (ServiceMessage.SessionEvent happened : words.happened(command, step)) {
            Event event = happened.event();
            ClientConnectionState listener = connectionsBySession.get(event.session());
            if (listener != null) {
                listener.say(happened);
            }
            if (event instanceof Event.SessionEnded ended) {
                forget(ended.session(), listener);
                sessionExpiry.sign(ended.session(), table, now);
            }
        }
        if (call != null) {
            call.connection().answer(words.replied(call.call().id(), command, step));
            resumeReadsAfter(call);
        }
        if (command instanceof Command.ExpireSession expire) {
            sessionExpiry.takeDeferred(expire.session()).forEach(waiting -> answer(waiting, now));
        }
    }

    /** Tells a session on this connection, unless it has a younger one: what arrives late must not take it back. */
    private void attach(String session, ClientConnectionState connection) {
        ClientConnectionState before = connectionsBySession.get(session);
        if (!connections.contains(connection) || (before != null && !connection.isYoungerThan(before))) {
            return;
        }
        if (before != null) {
            before.sessions().remove(session);
        }
        connectionsBySession.put(session, connection);
        connection.sessions().add(session);
    }

    private void forget(String session, @Nullable ClientConnectionState connection) {
        connectionsBySession.remove(session);
        if (connection != null) {
            connection.sessions().remove(session);
        }
    }

    // Calls that are not written down.

    /** Begins a question to a majority if there is one to ask; returns its number, or 0. */
    long beginQuorumCheck() {
        return serves() ? asked.ask() : 0;
    }

    /** A question was answered. */
    void confirmed(long question, boolean leads, long now) {
        for (ClientCall call : asked.answered(question)) {
            if (leads) {
                answer(call, now);
            } else {
                call.fail(new BackendUnavailableException(
                        "The node could not confirm that it is still the leader. node=" + node, null));
            }
        }
    }

    private void answer(ClientCall call, long now) {
        LockTable table = served.table();
        ServiceMessageTranslator words = served.words();
        ServiceCall asks = call.call();
        if (asks instanceof ServiceCall.ExecuteCommand carry && carry.command() instanceof Command.Heartbeat beat) {
            if (!sessionExpiry.deferWhileExpiring(beat.session(), call)) {
                Reply reply = table.session(beat.session()).isPresent() ? Reply.DONE : Reply.UNKNOWN;
                call.connection()
                        .answer(new ServiceMessage.CommandExecuted(call.call().id(), reply, null));
            }
        } else if (asks instanceof ServiceCall.ResumeSession resume) {
            if (!sessionExpiry.deferWhileExpiring(resume.session(), call)) {
                ServiceMessage.SessionResumed resumed = words.resumed(resume.id(), resume.session());
                if (resumed.alive()) {
                    attach(resume.session(), call.connection());
                }
                call.connection().answer(resumed);
            }
        } else if (asks instanceof ServiceCall.InspectLock look) {
            call.connection()
                    .answer(words.looked(
                            look.id(), look.name(), limits.ofConnection().names(), time(now)));
        } else if (asks instanceof ServiceCall.ListNames list) {
            int most = Math.max(0, Math.min(list.limit(), limits.ofConnection().names()));
            call.connection().answer(words.listed(list.id(), list.prefix(), list.after(), most));
        }
    }

    private long time(long now) {
        LeaderTermState leading = leadership;
        long table = served.table().time();
        return leading == null ? table : Math.max(table, leading.time(now));
    }

    /** Returns when to look for something to do if nothing happens until then. */
    long due(long now) {
        LeaderTermState leading = leadership;
        if (leading == null || !backlog.hasRoom()) {
            return now + NEVER;
        }
        if (!leading.serves()) {
            return leading.isAnnounced() ? now + NEVER : leading.announceAt();
        }
        long due = sessionExpiry.due(now) - now;
        long change = served.table().nextChange();
        if (change != 0 && backlog.latest() < change) {
            due = Math.min(due, leading.monotonicTimeOf(change) - now);
        }
        return now + (deferred.isWaitingAlone() ? Math.min(due, deferred.appendAt() - now) : due);
    }

    /** Returns what clients are told who come while this node does not serve. */
    NotServingException refusal() {
        return leadership == null
                ? new NotServingException("This node is not the leader. node=" + node, leader)
                : new NotServingException(
                        "This node has just been elected and is not serving clients yet. node=" + node, leader);
    }

    /** Returns the sessions that are told on a connection what happens, for tests. */
    List<String> sessionsOn(ClientConnectionState connection) {
        return new ArrayList<>(connection.sessions());
    }
}
