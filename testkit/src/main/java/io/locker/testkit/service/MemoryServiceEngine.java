package io.locker.testkit.service;

import io.locker.api.NotPermittedException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceCall.ExecuteCommand;
import io.locker.service.ServiceCall.InspectLock;
import io.locker.service.ServiceCall.ListNames;
import io.locker.service.ServiceCall.ResumeSession;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.Failed;
import io.locker.service.ServiceMessage.SessionEvent;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.statemachine.LockTable.SessionView;
import io.locker.statemachine.Reply;
import io.locker.statemachine.StateMachineLimits;
import io.locker.tableclient.ServiceMessageTranslator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The table of a {@link MemoryService}, who is told what, and who lives. All on one thread. */
final class MemoryServiceEngine {
    private static final int MOST_SHOWN = 1_000;
    private static final int LONGEST_EXCERPT = 1 << 20;
    private static final long NEVER = Long.MAX_VALUE / 4;

    private final TimeSource time;
    private final Executor loop;
    private final LockTable table;
    private final ServiceMessageTranslator words;
    /** The connections that are open, each with its place in the order in which they were opened. */
    private final Map<MemoryServiceConnection, Long> connections = new LinkedHashMap<>();

    private final Map<String, MemoryServiceConnection> told = new HashMap<>();
    private final Map<String, Long> signs = new LinkedHashMap<>();
    private final Map<MemoryServiceConnection, List<ServiceMessage>> toSay = new LinkedHashMap<>();
    private boolean holding;
    private boolean dropping;
    private long applied;
    private long opened;
    private long alarmAt;
    private TimeSource.@Nullable Timer alarm;

    MemoryServiceEngine(TimeSource time, StateMachineLimits limits, Executor loop) {
        this.time = time;
        this.loop = loop;
        table = new LockTable(micros(), limits);
        words = new ServiceMessageTranslator(table);
    }

    private long micros() {
        return time.nanos() / 1_000 + 1;
    }

    LockTable table() {
        return table;
    }

    long applied() {
        return applied;
    }

    void begins(MemoryServiceConnection connection) {
        opened++;
        connections.put(connection, opened);
    }

    void ends(MemoryServiceConnection connection) {
        connections.remove(connection);
        told.values().removeIf(connection::equals);
        toSay.remove(connection);
    }

    void endConnections(String why) {
        for (MemoryServiceConnection connection : List.copyOf(connections.keySet())) {
            connection.end(why);
            ends(connection);
        }
    }

    void dropNext() {
        dropping = true;
    }

    void holdBack(boolean hold) {
        holding = hold;
        speak();
    }

    void giveTime() {
        signs.replaceAll((session, at) -> time.nanos());
        watch();
    }

    void newTerm() {
        apply(new Command.NewTerm(table.term() + 1));
        giveTime();
        speak();
    }

    /** Takes what a client says. */
    void take(MemoryServiceConnection connection, List<ServiceCall> calls) {
        if (connection.isOver() || !connections.containsKey(connection)) {
            return;
        }
        for (ServiceCall call : calls) {
            switch (call) {
                case ExecuteCommand carry -> carry(connection, carry);
                case ResumeSession resume -> say(connection, resume(connection, resume));
                case InspectLock look -> {
                    long now = Math.max(table.time(), micros());
                    say(connection, words.looked(look.id(), look.name(), MOST_SHOWN, LONGEST_EXCERPT, now));
                }
                case ListNames list -> {
                    int limit = Math.min(list.limit(), ListNames.MAX_LIMIT);
                    say(connection, words.listed(list.id(), list.prefix(), list.after(), limit));
                }
            }
        }
        watch();
        speak();
    }

    private ServiceMessage resume(MemoryServiceConnection connection, ResumeSession resume) {
        if (signs.replace(resume.session(), time.nanos()) != null) {
            tellOn(connection, resume.session());
        }
        return words.resumed(resume.id(), resume.session());
    }

    /** A session is told on this connection, unless it has a younger one: what arrives late must not take it back. */
    private void tellOn(MemoryServiceConnection connection, String session) {
        told.merge(session, connection, (present, next) -> order(present) > order(next) ? present : next);
    }

    private long order(MemoryServiceConnection connection) {
        return connections.getOrDefault(connection, 0L);
    }

    private void carry(MemoryServiceConnection connection, ExecuteCommand carry) {
        Command command = carry.command();
        if (!ServiceMessageTranslator.isOfClients(command)) {
            NotPermittedException why =
                    new NotPermittedException("A client must not send this command. command=" + command, null);
            say(connection, new Failed(carry.id(), why));
            return;
        }
        if (command instanceof Command.Heartbeat beat) {
            boolean lives = signs.replace(beat.session(), time.nanos()) != null;
            say(connection, new CommandExecuted(carry.id(), lives ? Reply.DONE : Reply.UNKNOWN, null));
            return;
        }
        switch (command) {
            case Command.OpenSession open -> {
                tellOn(connection, open.session());
                signs.put(open.session(), time.nanos());
            }
            case Command.ClientCommand requested ->
                signs.replace(requested.request().session(), time.nanos());
            case Command.Heartbeat _,
                    Command.CloseSession _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.BreakHolds _ -> {}
        }
        CommandResult step = table.apply(micros(), command);
        applied++;
        say(connection, words.replied(carry.id(), command, step));
        tell(words.happened(command, step));
        if (command instanceof Command.OpenSession open
                && table.session(open.session()).isEmpty()) {
            forget(open.session());
        }
    }

    private void apply(Command command) {
        CommandResult step = table.apply(micros(), command);
        applied++;
        tell(words.happened(command, step));
    }

    private void tell(List<SessionEvent> happened) {
        for (SessionEvent word : happened) {
            String session = word.event().session();
            MemoryServiceConnection connection = told.get(session);
            if (connection != null) {
                say(connection, word);
            }
            if (table.session(session).isEmpty()) {
                forget(session);
            }
        }
    }

    private void forget(String session) {
        told.remove(session);
        signs.remove(session);
    }

    private void say(MemoryServiceConnection connection, ServiceMessage word) {
        toSay.computeIfAbsent(connection, absent -> new ArrayList<>()).add(word);
    }

    private void speak() {
        if (holding) {
            return;
        }
        Map<MemoryServiceConnection, List<ServiceMessage>> now = new LinkedHashMap<>(toSay);
        toSay.clear();
        now.forEach((connection, said) -> {
            if (dropping) {
                dropping = false;
                connection.end("The test dropped the response.");
                ends(connection);
            } else {
                connection.say(said);
            }
        });
    }

    /** Sees to what falls due, and sets the alarm for what will. */
    private void watch() {
        long now = time.nanos();
        long due = NEVER;
        for (SessionView session : table.sessions()) {
            long end = signs.getOrDefault(session.session(), now) + session.lease() * 1_000 - now;
            if (end <= 0) {
                apply(new Command.ExpireSession(session.session(), session.beat(), table.term()));
            } else {
                due = Math.min(due, end);
            }
        }
        long change = table.nextChange();
        if (change != 0 && change <= micros()) {
            apply(new Command.Tick());
            change = table.nextChange();
        }
        if (change != 0) {
            due = Math.min(due, Math.max(1, change - micros()) * 1_000);
        }
        setAlarm(now + due);
    }

    private void setAlarm(long at) {
        if (alarm != null && at - alarmAt >= 0) {
            return;
        }
        if (alarm != null) {
            alarm.cancel();
        }
        alarmAt = at;
        alarm = time.at(
                at,
                () -> loop.execute(() -> {
                    alarm = null;
                    watch();
                    speak();
                }));
    }
}
