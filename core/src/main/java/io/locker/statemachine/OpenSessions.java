package io.locker.statemachine;

import io.locker.api.LockName;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Reply.Refusal;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The open sessions of a table. */
final class OpenSessions {
    private final LinkedHashMap<String, Session> sessions = new LinkedHashMap<>();

    /** One session: its heartbeats, the locks of its claims, and the replies that it may request again. */
    static final class Session {
        final String id;
        final String holder;
        final long lease;
        final long opened;
        private final LinkedHashMap<Long, List<LockName>> claims = new LinkedHashMap<>();
        private final TreeMap<Long, Reply> replies = new TreeMap<>();
        private ClaimOrigin origin = ClaimOrigin.NONE;
        private long beat;
        private long lastBeat;
        private long done;

        Session(String id, String holder, long lease, long opened) {
            this.id = id;
            this.holder = holder;
            this.lease = lease;
            this.opened = opened;
            lastBeat = opened;
        }

        /** Restores the state from a snapshot. */
        void restore(long atBeat, long atLastBeat, long atDone) {
            beat = atBeat;
            lastBeat = atLastBeat;
            done = atDone;
        }

        /** Returns one that says the same about itself and its replies, and knows nothing of its claims. */
        Session copy() {
            Session copy = new Session(id, holder, lease, opened);
            copy.restore(beat, lastBeat, done);
            copy.replies.putAll(replies);
            return copy;
        }

        void giveSignOfLife(long now) {
            beat++;
            lastBeat = now;
        }

        /** Returns the number of heartbeats. */
        long beat() {
            return beat;
        }

        long lastBeat() {
            return lastBeat;
        }

        long done() {
            return done;
        }

        SortedMap<Long, Reply> replies() {
            return Collections.unmodifiableSortedMap(replies);
        }

        Collection<Reply> repliesUpTo(long number) {
            return replies.headMap(number, true).values();
        }

        /** Returns the origin of its latest claim, which it keeps for the next one. */
        ClaimOrigin origin() {
            return origin;
        }

        boolean remembers(long number) {
            return replies.containsKey(number);
        }

        /** Whether {@link #once} would apply a request, and neither refuse it nor repeat a reply. */
        boolean wouldApply(RequestId request, StateMachineLimits limits) {
            return request.number() > Math.max(done, request.done())
                    && !remembers(request.number())
                    && replies.size() < limits.session().replies();
        }

        void remember(long number, Reply reply) {
            replies.put(number, reply);
        }

        /** Applies a request once. The reply is stored, and returned if the request arrives again. */
        Reply once(RequestId request, StateMachineLimits limits, Supplier<Reply> application) {
            if (request.done() > done) {
                done = request.done();
                replies.headMap(done, true).clear();
            }
            if (request.number() <= done) {
                return new Reply.Refused(
                        Refusal.STALE,
                        "The client has already acknowledged this request. number=" + request.number() + " done="
                                + done);
            }
            Reply remembered = replies.get(request.number());
            if (remembered != null) {
                return remembered;
            }
            if (replies.size() >= limits.session().replies()) {
                return new Reply.Refused(
                        Refusal.LIMIT_REACHED,
                        "The session has too many unacknowledged replies. replies=" + replies.size() + " limit="
                                + limits.session().replies());
            }
            Reply reply = application.get();
            replies.put(request.number(), reply);
            return reply;
        }

        /**
         * Returns an equal claim that shares its strings with the session's other claims. Each claim arrives with its
         * own copies, which would otherwise dominate the memory use.
         */
        Claim own(Claim claim) {
            if (!claim.origin().equals(origin)) {
                origin = claim.origin();
            }
            ClaimId ownId = new ClaimId(id, claim.id().number());
            return new Claim(ownId, claim.demand(), origin, claim.payload(), claim.together());
        }

        /** Returns the locks at which a claim is, in the order of their names; empty if it is nowhere. */
        List<LockName> locksOf(ClaimId claim) {
            return claims.getOrDefault(claim.number(), List.of());
        }

        void place(ClaimId claim, List<LockName> locks) {
            claims.put(claim.number(), locks);
        }

        void forget(ClaimId claim) {
            claims.remove(claim.number());
        }

        int claims() {
            return claims.size();
        }

        LockTable.SessionView view() {
            return new LockTable.SessionView(id, holder, lease, beat, lastBeat, claims.size());
        }

        /** Returns where all its claims are, in the order of their numbers. */
        Map<Long, List<LockName>> places() {
            return new TreeMap<>(claims);
        }
    }

    @Nullable
    Session get(String id) {
        return sessions.get(id);
    }

    /** Opens a session, or records a heartbeat of one that is open. */
    Reply open(Command.OpenSession command, long now, StateMachineLimits limits) {
        Session known = sessions.get(command.session());
        if (known != null) {
            known.giveSignOfLife(now);
            return Reply.DONE;
        }
        if (sessions.size() >= limits.table().sessions()) {
            return Reply.limitReached("The table has too many sessions.", sessions.size());
        }
        add(new Session(command.session(), limits.cut(command.holder()), command.lease(), now));
        return Reply.DONE;
    }

    /** Returns the claims of a session, each with its locks. */
    SortedMap<ClaimId, List<LockName>> claims(String id) {
        SortedMap<ClaimId, List<LockName>> claims = new TreeMap<>();
        Session session = sessions.get(id);
        if (session != null) {
            session.places().forEach((number, names) -> claims.put(new ClaimId(id, number), names));
        }
        return claims;
    }

    /** Applies a request of a session about one of its claims; once, however often it comes. */
    Reply request(
            RequestId request, ClaimId claim, long now, StateMachineLimits limits, Function<Session, Reply> operation) {
        Session session = sessions.get(request.session());
        if (session == null) {
            return new Reply.Refused(
                    Refusal.SESSION_ENDED, "The session has ended or never existed. session=" + request.session());
        }
        session.giveSignOfLife(now);
        if (!claim.session().equals(session.id)) {
            return new Reply.Refused(Refusal.NOT_YOURS, "The claim belongs to another session. claim=" + claim);
        }
        return session.once(request, limits, () -> operation.apply(session));
    }

    /** Records a heartbeat. */
    Reply beat(String id, long now) {
        Session session = sessions.get(id);
        if (session == null) {
            return Reply.UNKNOWN;
        }
        session.giveSignOfLife(now);
        return Reply.DONE;
    }

    void add(Session session) {
        sessions.put(session.id, session);
    }

    void remove(Session session) {
        sessions.remove(session.id);
    }

    int size() {
        return sessions.size();
    }

    Collection<Session> all() {
        return Collections.unmodifiableCollection(sessions.values());
    }
}
