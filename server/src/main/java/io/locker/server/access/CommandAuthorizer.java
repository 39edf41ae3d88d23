package io.locker.server.access;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.api.NotPermittedException;
import io.locker.statemachine.Claim;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;

/** Says no to what a user may not do. Commands are as the table sees them, with the user's sessions in his name. */
final class CommandAuthorizer {
    private final Principal user;
    private final UserPermissions rights;

    /** What a user may not do, for him and for the record. */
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

    /** Commands that are refused here for everybody are left to the table's own check. */
    void check(Command command) throws Denied {
        if (command instanceof Command.Acquire acquire) {
            Permission verb = verb(acquire.claim());
            require(verb, acquire.lock().value());
            for (LockName other : acquire.claim().together()) {
                require(verb, other.value());
            }
        } else if (command instanceof Command.OpenSession) {
            // Who may only look has no use for a session, and sessions are bounded.
            requireSomewhere(Permission.SHARE);
        } else if (command instanceof Command.CloseSession close) {
            if (!close.session().startsWith(user.name() + "!")) {
                requireSomewhere(Permission.ADMINISTER);
            }
        } else if (command instanceof Command.BreakHolds breaking) {
            require(Permission.BREAK, breaking.lock().value());
        } else if (command instanceof Command.Attach || command instanceof Command.Settle) {
            requireMoreThanShared();
        }
    }

    /** Permits keep others out as an exclusive hold does, so only a shared hold of a lock with modes takes less. */
    private static Permission verb(Claim claim) {
        Demand demand = claim.demand();
        return demand.mode() == LockMode.SHARED && demand.limit() == 0 ? Permission.SHARE : Permission.ACQUIRE;
    }

    /**
     * Whoever may only read a lock attaches nothing to it and does no work of others. These commands do not say which
     * lock they are about, and the number of a claim may be used again behind one's back; so it is asked of all names.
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
