package io.locker.server.access;

import io.locker.api.LockMode;
import io.locker.api.NotPermittedException;
import io.locker.statemachine.Claim;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;

/**
 * Checks commands against a user's permissions. The commands' session ids already have the user's prefix.
 *
 * <p>Releasing, withdrawing and closing need no permission, so a user who loses one keeps existing holds. The
 * permissions to share and to acquire include that to inspect, because a failed attempt reveals the holder.
 */
final class CommandAuthorizer {
    private final Principal user;
    private final UserPermissions rights;

    /** Thrown if a command is denied. Carries the details for the client and for the audit log. */
    static final class Denied extends Exception {
        private static final long serialVersionUID = 1L;

        private final Permission verb;
        private final String lock;

        private Denied(Permission verb, String lock, String message) {
            super(message);
            this.verb = verb;
            this.lock = lock;
        }

        Permission verb() {
            return verb;
        }

        String lock() {
            return lock;
        }

        NotPermittedException told() {
            return new NotPermittedException(String.valueOf(getMessage()), null);
        }
    }

    CommandAuthorizer(Principal user, UserPermissions rights) {
        this.user = user;
        this.rights = rights;
    }

    void require(Permission verb, String lock) throws Denied {
        if (!rights.may(verb, lock)) {
            throw new Denied(
                    verb,
                    lock,
                    "The user does not have the required permission. user=" + user + " verb=" + verb + " lock=\"" + lock
                            + "\"");
        }
    }

    private void requireSomewhere(Permission verb) throws Denied {
        if (!rights.mayAnywhere(verb)) {
            throw new Denied(
                    verb, "", "The user does not have the required permission. user=" + user + " verb=" + verb);
        }
    }

    /** A user who may hold no lock needs no session, and the number of sessions is limited. */
    private void requireUseForSession() throws Denied {
        if (!rights.mayAnywhere(Permission.SHARE)) {
            throw new Denied(
                    Permission.SHARE,
                    "",
                    "The user does not have the required permission. user=" + user + " verb=" + Permission.SHARE
                            + " hint=The user may hold no lock; allow acquire, or share for shared holds only.");
        }
    }

    /** Checks a command. One that no client may send is left to the table, which refuses it. */
    void check(Command command) throws Denied {
        switch (command) {
            case Command.Acquire acquire ->
                require(verb(acquire.claim()), acquire.lock().value());
            case Command.OpenSession _ -> requireUseForSession();
            case Command.CloseSession close -> {
                if (!close.session().startsWith(user.name() + "!")) {
                    requireSomewhere(Permission.ADMINISTER);
                }
            }
            case Command.BreakHolds breaking ->
                require(Permission.BREAK, breaking.lock().value());
            case Command.Attach _, Command.Settle _ -> requireMoreThanShared();
            case Command.Withdraw _,
                    Command.Release _,
                    Command.ReleaseOne _,
                    Command.Convert _,
                    Command.Heartbeat _,
                    Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _ -> {}
        }
    }

    /**
     * Returns the permission that a claim needs. Permits can block others like an exclusive hold, so only a shared hold
     * without a limit needs less than ACQUIRE.
     */
    private static Permission verb(Claim claim) {
        Demand demand = claim.demand();
        return demand.mode() == LockMode.SHARED && demand.limit() == 0 ? Permission.SHARE : Permission.ACQUIRE;
    }

    /**
     * Checks the permission to attach values and to perform merged work, which SHARE does not grant. These commands
     * name no lock, and a claim number may be reused unnoticed, so the user needs ACQUIRE on every name that it may
     * share.
     */
    private void requireMoreThanShared() throws Denied {
        if (!rights.acquiresAllItShares()) {
            throw new Denied(
                    Permission.ACQUIRE,
                    "",
                    "Attaching values and performing merged work require the acquire permission on every name that the"
                            + " user may share. user=" + user
                            + " verb=" + Permission.ACQUIRE);
        }
    }
}
