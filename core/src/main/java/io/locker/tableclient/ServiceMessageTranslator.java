package io.locker.tableclient;

import io.locker.api.LockName;
import io.locker.api.OutcomeUnknownException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.service.ServiceMessage.ClaimStatus;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.Failed;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.NamesListed;
import io.locker.service.ServiceMessage.Response;
import io.locker.service.ServiceMessage.SessionEvent;
import io.locker.service.ServiceMessage.SessionResumed;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Event;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockExcerpt;
import io.locker.statemachine.LockState;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates between a lock table and the messages of a service. An instance must be used on the thread that applies
 * commands to the table.
 */
public final class ServiceMessageTranslator {
    /** The revision for decoding a document. It has no effect, because a service's grants already have tokens. */
    private static final long ANY_REVISION = 1;

    private final LockTable table;

    /** Creates a translator for a live table. */
    public ServiceMessageTranslator(LockTable table) {
        this.table = table;
    }

    /** Returns whether a client may send the given command, which otherwise only the service or a stored log has. */
    public static boolean isOfClients(Command command) {
        return switch (command) {
            case Command.Acquire _,
                    Command.Withdraw _,
                    Command.Release _,
                    Command.Convert _,
                    Command.Settle _,
                    Command.Attach _,
                    Command.OpenSession _,
                    Command.Heartbeat _,
                    Command.CloseSession _,
                    Command.BreakHolds _ -> true;
            case Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.ReleaseOne _ -> false;
        };
    }

    /** Returns the response to a command that has just been applied. */
    public CommandExecuted replied(long id, Command command, CommandResult step) {
        if (command instanceof Command.Acquire && step.reply() instanceof Reply.Queued) {
            return new CommandExecuted(id, step.reply(), new LockDetails(0, 0, null, table.time()));
        }
        boolean granted = command instanceof Command.Acquire && step.reply() instanceof Reply.Granted;
        return new CommandExecuted(id, step.reply(), granted ? lockDetails(((Command.Acquire) command).lock()) : null);
    }

    /** Returns, in order, the session events that a command has just caused, apart from its response. */
    public List<SessionEvent> happened(Command command, CommandResult step) {
        ClaimId answered = command instanceof Command.Acquire acquire && step.reply() instanceof Reply.Granted
                ? acquire.claim().id()
                : null;
        List<SessionEvent> messages = new ArrayList<>(step.events().size());
        for (Event event : step.events()) {
            if (event instanceof Event.Granted granted) {
                if (!granted.claim().equals(answered)) {
                    messages.add(new SessionEvent(event, lockDetails(granted.lock())));
                }
            } else {
                messages.add(new SessionEvent(event, null));
            }
        }
        return messages;
    }

    private LockDetails lockDetails(LockName name) {
        return table.lock(name)
                .map(lock -> LockDetails.of(lock, table.time()))
                .orElse(new LockDetails(0, 0, null, table.time()));
    }

    /** Returns the response to a call that resumes a session, with the status of all its claims. */
    public SessionResumed resumed(long id, String session) {
        if (table.session(session).isEmpty()) {
            return new SessionResumed(id, false, List.of());
        }
        List<ClaimStatus> standings = new ArrayList<>();
        table.claims(session)
                .forEach((claim, names) -> names.forEach(name -> {
                    ClaimStatus standing = standing(name, claim);
                    if (!isGone(standing.reply())) {
                        standings.add(standing);
                    }
                }));
        return new SessionResumed(id, true, standings);
    }

    /** Returns whether a claim has ended for its session. A released hold has, even during its minimum hold time. */
    private static boolean isGone(Reply reply) {
        return reply instanceof Reply.Unknown || reply instanceof Reply.Released;
    }

    private ClaimStatus standing(LockName name, ClaimId claim) {
        LockView lock = table.lock(name).orElse(null);
        Reply reply = lock == null ? Reply.UNKNOWN : lock.standing(claim);
        LockDetails details = reply instanceof Reply.Granted ? lockDetails(name) : null;
        return new ClaimStatus(name, claim, reply, details);
    }

    /**
     * Returns the response to a call that inspects a lock.
     *
     * @param waiting the maximum number of waiters to include
     * @param characters the length of the document from which no further claims are listed
     * @param now the time of the service in microseconds, which may be later than that of the table
     */
    public LockInspected looked(long id, LockName name, int waiting, int characters, long now) {
        LockView lock = table.lock(name).orElse(null);
        if (lock == null) {
            return new LockInspected(id, "", 0, now, false);
        }
        LockExcerpt excerpt = LockExcerpt.of(lock, waiting, characters);
        return new LockInspected(id, excerpt.document(), lock.waiting(), now, excerpt.isTruncated());
    }

    /** Decodes the lock in a response from {@link #looked}. It has the waiters at the front of the queue. */
    public static LockView lock(LockName name, LockInspected looked) {
        return looked.document().isEmpty()
                ? new LockState(name)
                : LockDocumentCodec.decode(name, looked.document(), ANY_REVISION, 0);
    }

    /** Converts the service's response to a session's request: whether the session is alive now, or the failure. */
    public static BackendResponse seen(BackendRequest request, Response answer) {
        return switch (answer) {
            case CommandExecuted replied ->
                SessionCommandTranslator.seen(replied.reply(), request instanceof BackendRequest.CloseSession);
            case Failed failed -> new BackendResponse.Failed(failed.why());
            case SessionResumed _, LockInspected _, NamesListed _ ->
                new BackendResponse.Failed(
                        new OutcomeUnknownException("The lock server sent an unexpected response.", null));
        };
    }

    /** Returns the response to a call that lists the names in use. */
    public NamesListed listed(long id, String prefix, String after, int limit) {
        return new NamesListed(id, table.names(prefix, after, limit));
    }
}
