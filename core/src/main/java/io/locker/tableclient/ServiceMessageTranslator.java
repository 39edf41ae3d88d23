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
import io.locker.statemachine.LockState;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.statemachine.LockView;
import io.locker.statemachine.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a service that runs a table says about it, and what that means. For whoever applies commands to the table, on
 * the same thread.
 */
public final class ServiceMessageTranslator {
    /** All grants that are shown have their tokens, so that no revision gives them one. */
    private static final long ANY_REVISION = 1;

    private final LockTable table;

    /**
     * Speaks about a table.
     *
     * @param table the table, as it is and changes
     */
    public ServiceMessageTranslator(LockTable table) {
        this.table = table;
    }

    /**
     * Says whether a client may send a command.
     *
     * @param command the command
     * @return false if it is the business of whoever runs the table
     */
    public static boolean isOfClients(Command command) {
        return !(command instanceof Command.ExpireSession
                || command instanceof Command.NewTerm
                || command instanceof Command.Tick
                || command instanceof Command.RaiseTokens);
    }

    /**
     * Answers a command that was applied just now.
     *
     * @param id which call it answers
     * @param command the command
     * @param step what it gave
     * @return the answer
     */
    public CommandExecuted replied(long id, Command command, CommandResult step) {
        boolean granted = command instanceof Command.Acquire && step.reply() instanceof Reply.Granted;
        return new CommandExecuted(id, step.reply(), granted ? surroundings(((Command.Acquire) command).lock()) : null);
    }

    /**
     * Says what a command did to sessions, beside what its answer says.
     *
     * @param command the command
     * @param step what it gave, just now
     * @return one word for each event that has to be told, in order
     */
    public List<SessionEvent> happened(Command command, CommandResult step) {
        ClaimId answered = command instanceof Command.Acquire acquire && step.reply() instanceof Reply.Granted
                ? acquire.claim().id()
                : null;
        List<SessionEvent> words = new ArrayList<>(step.events().size());
        for (Event event : step.events()) {
            if (event instanceof Event.Granted granted) {
                if (!granted.claim().equals(answered)) {
                    words.add(new SessionEvent(event, surroundings(granted.lock())));
                }
            } else {
                words.add(new SessionEvent(event, null));
            }
        }
        return words;
    }

    private LockDetails surroundings(LockName name) {
        return table.lock(name)
                .map(lock -> LockDetails.of(lock, table.time()))
                .orElse(new LockDetails(0, 0, null, table.time()));
    }

    /**
     * Answers that a session is told here from now on.
     *
     * @param id which call it answers
     * @param session the session
     * @return the answer, with how all its claims stand
     */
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

    /** A hold that lingers is no business of its session any more. */
    private static boolean isGone(Reply reply) {
        return reply instanceof Reply.Unknown || reply instanceof Reply.Released;
    }

    private ClaimStatus standing(LockName name, ClaimId claim) {
        LockView lock = table.lock(name).orElse(null);
        Reply reply = lock == null ? Reply.UNKNOWN : lock.standing(claim);
        LockDetails surroundings = reply instanceof Reply.Granted ? surroundings(name) : null;
        return new ClaimStatus(name, claim, reply, surroundings);
    }

    /**
     * Shows a lock.
     *
     * @param id which call it answers
     * @param name the lock
     * @param waiting how many of those who wait are shown at most
     * @param now the time of the service in microseconds, which may be later than that of the table
     * @return the answer
     */
    public LockInspected looked(long id, LockName name, int waiting, long now) {
        @Nullable LockView lock = table.lock(name).orElse(null);
        return lock == null
                ? new LockInspected(id, "", 0, now)
                : new LockInspected(id, LockDocumentCodec.excerpt(lock, waiting), lock.waiting(), now);
    }

    /**
     * Returns the lock that was shown.
     *
     * @param name its name
     * @param looked what {@link #looked} said
     * @return the lock, with the first of those who wait
     */
    public static LockView lock(LockName name, LockInspected looked) {
        return looked.document().isEmpty()
                ? new LockState(name)
                : LockDocumentCodec.decode(name, looked.document(), ANY_REVISION, 0);
    }

    /**
     * Says what an answer to a question of a session means.
     *
     * @param request the question
     * @param answer the answer
     * @return whether the session is alive now, or why nobody knows
     */
    public static BackendResponse seen(BackendRequest request, Response answer) {
        if (answer instanceof CommandExecuted replied) {
            return SessionCommandTranslator.seen(replied.reply(), request instanceof BackendRequest.CloseSession);
        }
        return new BackendResponse.Failed(
                answer instanceof Failed failed
                        ? failed.why()
                        : new OutcomeUnknownException("The service said something else.", null));
    }

    /**
     * Lists names in use.
     *
     * @param id which call it answers
     * @param prefix what they begin with
     * @param after only greater ones
     * @param limit how many at most
     * @return the answer
     */
    public NamesListed listed(long id, String prefix, String after, int limit) {
        return new NamesListed(id, table.names(prefix, after, limit));
    }
}
