package io.locker.server.access;

import io.locker.api.OutcomeUnknownException;
import io.locker.server.engine.ClientConnection;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Grant;
import io.locker.statemachine.Reply;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A user's pending actions on other users' holds. Each is audited when its outcome is known, or when the connection
 * ends.
 */
final class PendingAuditEntries {
    private final String user;
    private final Audit audit;
    private final Map<Long, Command> open = new ConcurrentHashMap<>();
    private volatile @Nullable ClientConnection server;

    PendingAuditEntries(String user, Audit audit) {
        this.user = user;
        this.audit = audit;
    }

    /** Sets the connection that reports the broken holds. Must be called before any call is sent. */
    void connected(ClientConnection connection) {
        server = connection;
    }

    /** Records a forwarded call if it needs auditing. The id of the caller's own session has no owner prefix. */
    void begin(long id, Command command) {
        boolean isAudited = switch (command) {
            case Command.BreakHolds _ -> true;
            case Command.CloseSession(String session) ->
                !SessionNamespace.ownerOf(session).isEmpty()
                        && !SessionNamespace.ownerOf(session).equals(user);
            case Command.Acquire _,
                    Command.Withdraw _,
                    Command.Release _,
                    Command.ReleaseOne _,
                    Command.Convert _,
                    Command.Settle _,
                    Command.Attach _,
                    Command.OpenSession _,
                    Command.Heartbeat _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _ -> false;
        };
        if (isAudited) {
            open.put(id, command);
        }
    }

    /** Audits the outcome of a call that has received its response. */
    void answered(ServiceMessage.Response answer) {
        Command command = open.isEmpty() ? null : open.remove(answer.id());
        if (command != null) {
            ClientConnection connection = server;
            record(command, outcome(answer), connection == null ? List.of() : connection.takeBrokenHolds(answer.id()));
        }
    }

    private static String outcome(ServiceMessage.Response answer) {
        return switch (answer) {
            case ServiceMessage.Failed failed -> failed.why() instanceof OutcomeUnknownException ? "unknown" : "failed";
            case ServiceMessage.CommandExecuted replied when replied.reply() instanceof Reply.Done -> "done";
            case ServiceMessage.CommandExecuted _,
                    ServiceMessage.SessionResumed _,
                    ServiceMessage.LockInspected _,
                    ServiceMessage.NamesListed _ -> "nothing to do";
        };
    }

    /** Called when the connection ends; audits all pending actions with an unknown outcome. */
    void end() {
        open.keySet().forEach(id -> {
            Command command = open.remove(id);
            if (command != null) {
                record(command, "unknown", List.of());
            }
        });
    }

    private void record(Command command, String outcome, List<Grant> lost) {
        switch (command) {
            case Command.BreakHolds breaking -> audit.broke(user, breaking, outcome, lost);
            case Command.CloseSession close -> audit.kicked(user, SessionNamespace.ownerOf(close.session()), outcome);
            case Command.Acquire _,
                    Command.Withdraw _,
                    Command.Release _,
                    Command.ReleaseOne _,
                    Command.Convert _,
                    Command.Settle _,
                    Command.Attach _,
                    Command.OpenSession _,
                    Command.Heartbeat _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _ -> {}
        }
    }
}
