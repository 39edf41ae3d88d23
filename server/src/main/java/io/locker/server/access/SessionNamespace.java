package io.locker.server.access;

import io.locker.api.NotPermittedException;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The namespace of one user's sessions and actors: the table knows them as {@code user!id}, and the user as {@code id}.
 * A user therefore cannot refer to another user's session, even if it knows the id, and all nodes enforce this without
 * keeping any state. Other users see a session with its owner's authenticated name as a prefix.
 *
 * <p>A separate field for the user would change every entry, snapshot and message. The prefix also keeps one user from
 * causing false deadlocks for another. Only {@code Settle}, which delivers merged work, names the claims of other
 * users, and the table checks that they wait for that lock.
 *
 * <p>The name takes up to 65 characters of the id. Other clients can see session ids, so without access control, any
 * client that sees an id can release that session's holds.
 */
final class SessionNamespace {
    private static final char MARK = '!';
    private static final int MANY = 64;

    private final Principal user;
    private final String prefix;
    private final Map<String, String> sessions = new ConcurrentHashMap<>();

    SessionNamespace(Principal user) {
        this.user = user;
        prefix = user.name() + MARK;
    }

    /** Returns whether a session id has an owner prefix, which marks the session of another user. */
    static boolean isForeign(String session) {
        return session.indexOf(MARK) >= 0;
    }

    /** Returns the owner named in the prefix of a session id. */
    static String ownerOf(String session) {
        return session.substring(0, Math.max(0, session.indexOf(MARK)));
    }

    /** Returns the table's id for a session of this user; throws NotPermittedException if the id is not allowed. */
    String toTable(String session) {
        String known = sessions.get(session);
        if (known != null) {
            return known;
        }
        int longest = ClaimId.MAX_SESSION - prefix.length();
        if (isForeign(session)) {
            throw new NotPermittedException("The session belongs to another user. user=" + user, null);
        }
        if (session.isEmpty() || session.length() > longest) {
            throw new NotPermittedException(
                    "This user's session ids must have 1 to " + longest + " characters. user=" + user + " length="
                            + session.length(),
                    null);
        }
        String named = prefix + session;
        if (sessions.size() < MANY) {
            sessions.put(session, named);
        }
        return named;
    }

    RequestId toTable(RequestId request) {
        return new RequestId(toTable(request.session()), request.number(), request.done());
    }

    ClaimId toTable(ClaimId claim) {
        return new ClaimId(toTable(claim.session()), claim.number());
    }

    Claim toTable(Claim claim) {
        return new Claim(
                toTable(claim.id()), claim.demand(), toTable(claim.origin()), claim.payload(), claim.together());
    }

    /** Prefixes the actor, so that deadlock detection does not confuse it with another user's actor. */
    private ClaimOrigin toTable(ClaimOrigin origin) {
        return origin.actor().isEmpty()
                ? origin
                : new ClaimOrigin(origin.holder(), origin.purpose(), prefix + origin.actor());
    }

    /** Translates the ids of merged results, which may belong to the claims of any user. */
    private SortedMap<ClaimId, String> toTable(Map<ClaimId, String> results) {
        SortedMap<ClaimId, String> named = new TreeMap<>();
        results.forEach((id, result) -> named.put(isForeign(id.session()) ? id : toTable(id), result));
        return named;
    }

    String toUser(String session) {
        return session.startsWith(prefix) ? session.substring(prefix.length()) : session;
    }

    ClaimId toUser(ClaimId claim) {
        return isOwn(claim) ? new ClaimId(toUser(claim.session()), claim.number()) : claim;
    }

    boolean isOwn(ClaimId claim) {
        return isOwn(claim.session());
    }

    boolean isOwn(String session) {
        return session.startsWith(prefix);
    }

    /** Leaves out the other locks of a stored claim on several, which the user may not be allowed to see. */
    Claim toUser(Claim claim) {
        ClaimOrigin origin = claim.origin();
        ClaimOrigin shown = origin.actor().isEmpty()
                ? origin
                : new ClaimOrigin(origin.holder(), origin.purpose(), toUser(origin.actor()));
        return new Claim(toUser(claim.id()), claim.demand(), shown, claim.payload(), List.of());
    }

    /** Translates a command of this user into the table's namespace. */
    Command toTable(Command command) {
        return switch (command) {
            case Command.OpenSession open ->
                new Command.OpenSession(toTable(open.session()), open.holder(), open.lease());
            case Command.Heartbeat beat -> new Command.Heartbeat(toTable(beat.session()));
            case Command.CloseSession close -> closeSession(close);
            case Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.ReleaseOne _ -> command;
            case Command.Acquire acquire ->
                new Command.Acquire(
                        toTable(acquire.request()), acquire.lock(), toTable(acquire.claim()), acquire.mayWait());
            case Command.Withdraw withdraw ->
                new Command.Withdraw(toTable(withdraw.request()), toTable(withdraw.claim()));
            case Command.Release release ->
                new Command.Release(toTable(release.request()), toTable(release.claim()), release.atLeast());
            case Command.Convert convert ->
                new Command.Convert(
                        toTable(convert.request()), toTable(convert.claim()), convert.mode(), convert.mayWait());
            case Command.Settle settle ->
                new Command.Settle(toTable(settle.request()), toTable(settle.claim()), toTable(settle.results()));
            case Command.Attach attach ->
                new Command.Attach(toTable(attach.request()), toTable(attach.claim()), attach.text(), attach.keep());
            case Command.BreakHolds breaking -> breakHolds(breaking);
        };
    }

    /** An administrator names another user's session with its owner prefix, so that id is left unchanged. */
    private Command closeSession(Command.CloseSession command) {
        return isForeign(command.session()) ? command : new Command.CloseSession(toTable(command.session()));
    }

    /** Names the authenticated user as the breaker, followed by the name that the client supplied. */
    private Command breakHolds(Command.BreakHolds command) {
        String said = command.by();
        String by = said.isBlank() || said.equals(user.name()) ? user.name() : user.name() + " (" + said + ")";
        return new Command.BreakHolds(command.lock(), by, command.reason(), command.token());
    }
}
