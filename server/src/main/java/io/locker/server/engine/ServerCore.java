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
 * The decision logic of a server node, without threads, clocks or I/O. Its inputs are calls, entries and time; its
 * outputs are entries to append, quorum checks, and messages for clients.
 *
 * <ol>
 *   <li>Clients learn only what has been applied, so a deposed leader reports nothing that other nodes do not know. The
 *       one exception is a {@link DeferredRelease}, which grants nothing.
 *   <li>A node serves once the announcement of its own term is applied; it then knows all that clients were told.
 *   <li>A heartbeat counts from its arrival, and is acknowledged once a majority confirms that this node led after
 *       that. So a new leader, which restarts every session's lease, starts counting later than any client.
 *   <li>A session expires through an entry, which has no effect if a command of that session was applied after the
 *       decision. While that entry is in flight, no client is told whether the session is alive.
 *   <li>A session's events go to the newest connection that opened or resumed it. The response to a resume has the
 *       state of all its claims, and all later events follow it.
 * </ol>
 *
 * <p>The leader does not write heartbeats and queries to the log. It answers them once a majority has confirmed that it
 * is still the leader.
 */
final class ServerCore {
    private static final long PAUSE = 20_000_000L;

    /** The limit on pending calls allows for commands of this length. */
    private static final int SHORT_COMMAND = 512;

    private static final long NEVER = Long.MAX_VALUE / 4;

    private final String node;
    private final String signature;
    private final ServerLimits limits;
    private final ReplicatedLockTable served = new ReplicatedLockTable();
    private final AppendBacklog backlog;
    private final DeferredRelease deferred;
    private final TableMemoryLimit memoryLimit;
    private final PacedReads reads;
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

    /** Creates the core of a node that has applied no entries. The signature identifies the entries that it writes. */
    ServerCore(String node, String signature, ServerLimits limits) {
        this.node = node;
        this.signature = signature;
        this.limits = limits;
        backlog = new AppendBacklog(limits.ofEntry());
        deferred = new DeferredRelease(backlog);
        memoryLimit = new TableMemoryLimit(
                limits.tableBytes(),
                () -> backlog.commands().mapToLong(TableMemoryLimit::charge).sum());
        reads = new PacedReads(limits.responseBytes());
    }

    ReplicatedLockTable served() {
        return served;
    }

    boolean serves() {
        LeaderTermState now = leadership;
        return now != null && now.serves();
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

    /** Called when the client has closed a connection. */
    void closed(ClientConnectionState connection) {
        connections.remove(connection);
        connectionsWithOutput.remove(connection);
        connection.sessions().forEach(session -> connectionsBySession.remove(session, connection));
        connection.sessions().clear();
        reads.drop(connection);
        backlog.drop(call -> call.connection().equals(connection) && !deferred.is(call));
    }

    int connections() {
        return connections.size();
    }

    /** Ends a connection from the server's side. */
    void end(ClientConnectionState connection, String why) {
        connection.end(new ClientConnectionState.End(new BackendUnavailableException(why, null), Optional.empty()));
        closed(connection);
        connectionsWithOutput.add(connection);
    }

    /** Returns the connections that have new output, or have ended, since the last call. */
    List<ClientConnectionState> takeConnectionsWithOutput() {
        if (connectionsWithOutput.isEmpty()) {
            return List.of();
        }
        List<ClientConnectionState> taken = List.copyOf(connectionsWithOutput);
        connectionsWithOutput.clear();
        return taken;
    }

    /** Handles a client's call. */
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
        } else if (backlog.calls() + asked.size() + reads.size() + deferred.waiting() >= limits.calls()) {
            call.fail(new BackendUnavailableException(
                    "The server is overloaded; try again later. calls=" + limits.calls(), null));
        } else {
            switch (call.call()) {
                case ServiceCall.ExecuteCommand carry -> submitCommand(call, carry.command(), now);
                case ServiceCall.ResumeSession resume -> {
                    sessionExpiry.sign(resume.session(), served.table(), now);
                    asked.add(call);
                }
                case ServiceCall.InspectLock _, ServiceCall.ListNames _ -> deferred.afterwards(() -> asked.add(call));
            }
        }
    }

    private void submitCommand(ClientCall call, Command command, long now) {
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
        } else if (call.text().length() > SHORT_COMMAND && backlog.characters() >= limits.backlogCharacters()) {
            call.fail(new BackendUnavailableException(
                    "The server is overloaded; try again later. characters=" + backlog.characters(), null));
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

    /** Called when this node becomes the leader. Entry times start at the given time, or at the table's if later. */
    void leads(long term, long now, long time) {
        stopLeading(Optional.empty());
        memoryLimit.countAnew();
        leadership = new LeaderTermState(term, now, Math.max(served.table().time(), time));
    }

    /** Called when this node stops being the leader; ends all connections. */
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
        reads.clear();
        waits.clear();
        scanner = new TableStatisticsCollector();
        sessionExpiry = new SessionExpiry();
    }

    /** Prepares a leadership transfer: runs the action once no deferred release remains to be appended. */
    void stopDeferring(Runnable then, long now) {
        deferred.pause(now);
        deferred.afterwards(then);
    }

    /** Called when another node becomes the leader, or the leader becomes unknown. */
    void follows(Optional<String> other) {
        leader = other;
    }

    /** Returns the next entry to append; null if there are no commands, or too many entries are in flight. */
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
        boolean isExpiryDue = sessionExpiry.due(now) - now <= 0;
        if (isExpiryDue && deferred.is(backlog.firstCall())) {
            // Expiries come first in an entry, and would overtake the accepted release.
            return backlog.next(leading.term(), time, List.of());
        }
        List<Command> chores = isExpiryDue ? sessionExpiry.expireCommands(served.table(), now) : List.of();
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

    /** Called when appending an entry of this node has failed. */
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
            switch (chore) {
                case Command.NewTerm _ -> leading.announceAgain(now + PAUSE);
                case Command.ExpireSession expire ->
                    sessionExpiry.takeDeferred(expire.session()).forEach(asked::add);
                case Command.Acquire _,
                        Command.Withdraw _,
                        Command.Release _,
                        Command.ReleaseOne _,
                        Command.Convert _,
                        Command.Settle _,
                        Command.Attach _,
                        Command.OpenSession _,
                        Command.Heartbeat _,
                        Command.CloseSession _,
                        Command.Tick _,
                        Command.RaiseTokens _,
                        Command.BreakHolds _ -> {}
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
        memoryLimit.applied(command, step.reply());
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
        ServiceMessageTranslator translator = served.translator();
        for (ServiceMessage.SessionEvent happened : translator.happened(command, step)) {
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
            call.connection().answer(translator.replied(call.call().id(), command, step));
            resumeReadsAfter(call);
        }
        if (command instanceof Command.ExpireSession expire) {
            sessionExpiry.takeDeferred(expire.session()).forEach(waiting -> answer(waiting, now));
        }
    }

    /** Routes a session's events to this connection, unless a newer one has them, which a late call must not undo. */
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

    // Calls that are not appended to the log.

    /** Begins a quorum check if one is needed; returns its number, or 0. */
    long beginQuorumCheck() {
        return serves() ? asked.ask() : 0;
    }

    /** Handles the result of a quorum check. */
    void confirmed(long checkNumber, boolean leads, long now) {
        for (ClientCall call : asked.answered(checkNumber)) {
            if (!leads) {
                call.fail(new BackendUnavailableException(
                        "The node could not confirm that it is still the leader. node=" + node, null));
            } else if (call.call() instanceof ServiceCall.ExecuteCommand) {
                answer(call, now); // a heartbeat
            } else if (connections.contains(call.connection())) {
                reads.add(call);
            }
        }
        answerReads(now);
    }

    /** Answers the confirmed reads for whose responses there is room. */
    void answerReads(long now) {
        for (ClientConnectionState stuck : reads.answer(call -> answer(call, now), now)) {
            end(stuck, "The client is not reading its responses.");
        }
    }

    private void answer(ClientCall call, long now) {
        LockTable table = served.table();
        ServiceMessageTranslator translator = served.translator();
        ServiceCall asks = call.call();
        switch (asks) {
            case ServiceCall.ExecuteCommand carry
            when carry.command() instanceof Command.Heartbeat beat -> {
                if (!sessionExpiry.deferWhileExpiring(beat.session(), call)) {
                    Reply reply = table.session(beat.session()).isPresent() ? Reply.DONE : Reply.UNKNOWN;
                    call.connection()
                            .answer(new ServiceMessage.CommandExecuted(
                                    call.call().id(), reply, null));
                }
            }
            case ServiceCall.ResumeSession resume -> {
                if (!sessionExpiry.deferWhileExpiring(resume.session(), call)) {
                    answerResume(call, resume.session(), translator.resumed(resume.id(), resume.session()));
                }
            }
            case ServiceCall.InspectLock inspect -> {
                int waiters = limits.ofConnection().names();
                call.connection()
                        .answer(translator.looked(
                                inspect.id(), inspect.name(), waiters, limits.excerptCharacters(), time(now)));
            }
            case ServiceCall.ListNames list -> {
                int most =
                        Math.max(0, Math.min(list.limit(), limits.ofConnection().names()));
                call.connection().answer(translator.listed(list.id(), list.prefix(), list.after(), most));
            }
            case ServiceCall.ExecuteCommand _ -> {}
        }
    }

    /** This response cannot be truncated, because a client takes a claim that it omits for lost. */
    private void answerResume(ClientCall call, String session, ServiceMessage.SessionResumed resumed) {
        long bytes = ResponseSize.of(resumed);
        if (bytes > limits.resumeBytes()) {
            call.fail(new LimitReachedException(
                    "The session's claims and values are too large for one response; divide them among more clients."
                            + " bytes=" + bytes + " limit=" + limits.resumeBytes()));
            return;
        }
        if (resumed.alive()) {
            attach(session, call.connection());
        }
        call.connection().answer(resumed);
    }

    private long time(long now) {
        LeaderTermState leading = leadership;
        long table = served.table().time();
        return leading == null ? table : Math.max(table, leading.time(now));
    }

    /** Returns when the core must next run if no input arrives before then. */
    long due(long now) {
        long entry = nextEntryAt(now);
        return reads.size() > 0 && entry - now > PacedReads.RETRY ? now + PacedReads.RETRY : entry;
    }

    private long nextEntryAt(long now) {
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

    /** Returns the exception for clients that connect while this node does not serve. */
    NotServingException refusal() {
        return leadership == null
                ? new NotServingException("This node is not the leader. node=" + node, leader)
                : new NotServingException(
                        "This node has just been elected and is not serving clients yet. node=" + node, leader);
    }
}
