package io.locker.statemachine;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.OpenSessions.Session;
import io.locker.statemachine.Reply.Refusal;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Applies one command to a {@link LockTable}, at the table's present time. */
final class CommandExecutor {
    private final LockTable table;
    private final ActiveLocks locks;
    private final OpenSessions sessions;
    private final WaitGraph waits;
    private final StateMachineLimits limits;
    private final OperationContext context;

    CommandExecutor(LockTable table, OperationContext context) {
        this.table = table;
        this.context = context;
        locks = table.locks;
        sessions = table.sessions;
        waits = table.waits;
        limits = table.limits();
    }

    Reply execute(Command command) {
        return switch (command) {
            case Command.OpenSession open -> sessions.open(open, table.time(), limits);
            case Command.Heartbeat beat -> sessions.beat(beat.session(), table.time());
            case Command.CloseSession close -> closeSession(close);
            case Command.ExpireSession expire -> expireSession(expire);
            case Command.NewTerm term -> newTerm(term);
            case Command.Tick _ -> Reply.DONE;
            case Command.RaiseTokens raise -> raiseTokens(raise);
            case Command.Acquire acquire -> acquire(acquire);
            case Command.Withdraw withdraw -> withdraw(withdraw);
            case Command.Release release -> release(release);
            case Command.ReleaseOne release -> releaseOne(release);
            case Command.Convert convert -> convert(convert);
            case Command.Settle settle -> settle(settle);
            case Command.Attach attach -> attach(attach);
            case Command.BreakHolds breaking -> locks.breakHolds(breaking, context);
        };
    }

    private Reply closeSession(Command.CloseSession command) {
        Session session = sessions.get(command.session());
        return session == null ? Reply.UNKNOWN : end(session, false);
    }

    private Reply expireSession(Command.ExpireSession command) {
        Session session = sessions.get(command.session());
        if (session == null || session.beat() != command.beat() || table.term() != command.term()) {
            return Reply.UNKNOWN;
        }
        return end(session, true);
    }

    /** Removes all claims of a session before anything is granted, so that none of its own is granted meanwhile. */
    private Reply end(Session session, boolean expired) {
        TreeSet<LockName> touched = new TreeSet<>();
        session.places().forEach((number, names) -> {
            ClaimId id = new ClaimId(session.id, number);
            names.forEach(name -> locks.open(name).leave(id));
            touched.addAll(names);
            waits.remove(id);
        });
        sessions.remove(session);
        context.addEvent(new Event.SessionEnded(session.id, expired));
        locks.grantAt(locks.open(touched), context);
        return Reply.DONE;
    }

    private Reply newTerm(Command.NewTerm command) {
        if (command.term() <= table.term()) {
            return Reply.UNKNOWN;
        }
        table.beginTerm(command.term());
        return Reply.DONE;
    }

    private Reply raiseTokens(Command.RaiseTokens command) {
        if (command.micros() > LockTable.MAX_TOKEN_COUNTER) {
            return Reply.limitReached("The token counter would exceed its maximum.", command.micros());
        }
        return Reply.DONE;
    }

    private Reply acquire(Command.Acquire command) {
        ClaimId id = command.claim().id();
        Session session = sessions.get(command.request().session());
        boolean again = session != null && session.remembers(command.request().number());
        Reply reply = request(command.request(), id, owner -> enter(owner, command));
        if (session == null || !again || !(reply instanceof Reply.Queued)) {
            return reply;
        }
        Reply now = standing(session, id);
        return now instanceof Reply.Unknown ? reply : now;
    }

    private Reply enter(Session session, Command.Acquire command) {
        Claim claim = session.own(command.claim());
        if (!session.locksOf(claim.id()).isEmpty()) {
            return standing(session, claim.id());
        }
        if (session.claims() >= limits.session().claims()) {
            return Reply.limitReached("The session has too many claims.", session.claims());
        }
        List<LockName> names = ActiveLocks.namesOf(command);
        List<LockState> wanted = locks.open(names);
        Reply refusal = refusalOf(claim, wanted, command.mayWait());
        if (refusal != null) {
            return refusal;
        }
        for (LockState lock : wanted) {
            lock.enter(ActiveLocks.at(lock.name(), claim, names), context);
        }
        session.place(claim.id(), names);
        waits.add(claim, names);
        locks.grantAt(wanted, context);
        return wanted.getFirst().statusOfLastEntered(claim.id());
    }

    private @Nullable Reply refusalOf(Claim claim, List<LockState> wanted, boolean mayWait) {
        boolean room = true;
        int fresh = 0;
        for (LockState lock : wanted) {
            fresh += lock.isIdle() ? 1 : 0;
            room = room && lock.hasRoomFor(claim.demand());
        }
        if (locks.size() + fresh > limits.table().locks()) {
            return Reply.limitReached("The table has too many locks.", locks.size());
        }
        for (LockState lock : wanted) {
            Reply refusal = lock.refusalOf(claim, !room && mayWait, context);
            if (refusal != null) {
                return refusal;
            }
        }
        if (room) {
            return null;
        }
        return mayWait ? waits.search(claim, wanted) : Reply.BUSY;
    }

    private Reply withdraw(Command.Withdraw command) {
        ClaimId id = command.claim();
        return request(command.request(), id, session -> onEach(session, id, lock -> lock.leave(id)));
    }

    private Reply release(Command.Release command) {
        ClaimId id = command.claim();
        return request(
                command.request(),
                id,
                session -> onEach(session, id, lock -> lock.endHold(id, end(lock, id, command.atLeast()), context)));
    }

    private Reply releaseOne(Command.ReleaseOne command) {
        ClaimId id = command.claim();
        return request(command.request(), id, session -> {
            List<LockName> held = session.locksOf(id);
            List<LockName> rest = locks.releaseOne(id, command.lock(), held, context);
            if (rest.size() == held.size()) {
                return locks.holdsOthers(id, command.lock(), held) ? Reply.RELEASED : Reply.UNKNOWN;
            }
            session.place(id, rest);
            if (rest.isEmpty()) {
                session.forget(id);
                waits.remove(id);
            }
            return Reply.RELEASED;
        });
    }

    /** Returns when a hold that is released ends; 0 for now. */
    private long end(LockState lock, ClaimId id, long atLeast) {
        Grant grant = lock.holders.grant(id);
        return atLeast == 0 || grant == null ? 0 : later(grant.since(), atLeast);
    }

    /** Applies a step to each of a claim's locks, and only then grants. */
    private Reply onEach(Session session, ClaimId id, Function<LockState, Reply> move) {
        Reply reply = Reply.UNKNOWN;
        boolean gone = true;
        List<LockState> at = locks.open(session.locksOf(id));
        for (LockState lock : at) {
            Reply one = move.apply(lock);
            reply = reply instanceof Reply.Broken ? reply : one;
            gone = gone && lock.isDoneWith(id);
        }
        locks.grantAt(at, context);
        if (gone) {
            session.forget(id);
            waits.remove(id);
        }
        return reply;
    }

    private Reply convert(Command.Convert command) {
        ClaimId id = command.claim();
        LockMode mode = command.mode();
        return request(command.request(), id, session -> {
            List<LockState> held = locks.open(session.locksOf(id));
            Reply refusal = held.isEmpty() ? null : refusalOf(command, held);
            if (refusal != null) {
                return refusal;
            }
            return onEach(
                    session,
                    id,
                    lock -> command.mayWait() ? lock.convert(id, mode, context) : lock.tryConvert(id, mode, context));
        });
    }

    private @Nullable Reply refusalOf(Command.Convert command, List<LockState> held) {
        ClaimId id = command.claim();
        Grant grant = held.getFirst().holders.grant(id);
        if (grant == null || command.mode().compareTo(grant.claim().demand().mode()) >= 0) {
            return null;
        }
        if (held.size() > 1) {
            return new Reply.Refused(
                    Refusal.NOT_UPGRADABLE, "A hold over several locks cannot become more than that. claim=" + id);
        }
        boolean possible = command.mayWait() && grant.claim().demand().mode() == LockMode.UPDATE;
        return possible ? waits.searchUpgrade(grant.claim(), held.getFirst()) : null;
    }

    private Reply settle(Command.Settle command) {
        return atFirst(
                command.request(), command.claim(), lock -> lock.settle(command.claim(), command.results(), context));
    }

    private Reply attach(Command.Attach command) {
        long until = command.keep() == 0 ? 0 : later(table.time(), command.keep());
        LockAttachment value = new LockAttachment(command.text(), table.time(), until);
        return atFirst(command.request(), command.claim(), lock -> lock.attach(command.claim(), value, context));
    }

    private Reply request(RequestId request, ClaimId claim, Function<Session, Reply> operation) {
        return sessions.request(request, claim, table.time(), limits, operation);
    }

    /** Applies an operation at the first of the locks of a claim. */
    private Reply atFirst(RequestId request, ClaimId id, Function<LockState, Reply> operation) {
        return request(request, id, session -> {
            List<LockName> names = session.locksOf(id);
            if (names.isEmpty()) {
                return Reply.UNKNOWN;
            }
            LockState lock = locks.open(names.getFirst());
            Reply reply = operation.apply(lock);
            locks.grantAt(List.of(lock), context);
            return reply;
        });
    }

    private Reply standing(Session session, ClaimId id) {
        Reply reply = Reply.UNKNOWN;
        for (LockState lock : locks.open(session.locksOf(id))) {
            reply = reply instanceof Reply.Broken ? reply : lock.standing(id);
        }
        return reply;
    }

    private static long later(long from, long span) {
        return span > Long.MAX_VALUE - from ? Long.MAX_VALUE : from + span;
    }
}
