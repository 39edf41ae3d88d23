package io.locker.statemachine;

import io.locker.api.LockMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One lock as clients of a store use it: each operation reads the document, changes the lock and writes the document
 * with the next revision. Invariants are checked on the way.
 */
final class StoredLockFixture {
    private final StateMachineLimits limits;
    private LockState lock = new LockState(ClaimFixtures.NAME);
    private final List<Event> events = new ArrayList<>();
    private long revision;
    private long now = 1_000;

    StoredLockFixture() {
        this(StateMachineLimits.defaults());
    }

    StoredLockFixture(StateMachineLimits limits) {
        this.limits = limits;
    }

    LockState state() {
        return lock;
    }

    long revision() {
        return revision;
    }

    void passTime(long micros) {
        now += micros;
    }

    long now() {
        return now;
    }

    /** Applies an operation in one write, and returns its reply as it is read back with its tokens. */
    Reply write(Function<OperationContext, Reply> operation) {
        OperationContext context = OperationContext.atStore(now, limits, false);
        Reply reply = operation.apply(context);
        Invariants.check(lock);
        revision++;
        lock = LockDocumentCodec.decode(ClaimFixtures.NAME, LockDocumentCodec.encode(lock), revision, now);
        Invariants.check(lock);
        events.clear();
        events.addAll(context.events());
        return stamped(reply);
    }

    private Reply stamped(Reply reply) {
        if (reply instanceof Reply.Granted granted) {
            return lock.standing(granted.grant().claim().id());
        }
        if (reply instanceof Reply.Converted converted) {
            return lock.grant(converted.grant().claim().id())
                    .<Reply>map(Reply.Converted::new)
                    .orElseThrow();
        }
        return reply;
    }

    /** Returns the events of the last write. */
    List<Event> events() {
        return List.copyOf(events);
    }

    Reply acquire(Claim claim) {
        return write(context -> lock.acquire(claim, context));
    }

    Reply tryAcquire(Claim claim) {
        return write(context -> lock.tryAcquire(claim, context));
    }

    Reply withdraw(String id) {
        return write(context -> lock.withdraw(ClaimFixtures.id(id), context));
    }

    Reply release(String id) {
        return release(id, 0);
    }

    Reply release(String id, long keepUntil) {
        return write(context -> lock.release(ClaimFixtures.id(id), keepUntil, context));
    }

    Reply convert(String id, LockMode mode) {
        return write(context -> lock.convert(ClaimFixtures.id(id), mode, context));
    }

    Reply tryConvert(String id, LockMode mode) {
        return write(context -> lock.tryConvert(ClaimFixtures.id(id), mode, context));
    }

    Reply settle(String holder, Map<ClaimId, String> results) {
        return write(context -> lock.settle(ClaimFixtures.id(holder), results, context));
    }

    Reply attach(String holder, LockAttachment value) {
        return write(context -> lock.attach(ClaimFixtures.id(holder), value, context));
    }

    void dropSession(String session) {
        write(context -> {
            lock.dropSession(session, context);
            return Reply.DONE;
        });
    }

    void breakHolds(String by, String reason) {
        write(context -> {
            lock.breakHolds(by, reason, context);
            return Reply.DONE;
        });
    }

    void advance() {
        write(context -> {
            lock.advance(context);
            return Reply.DONE;
        });
    }

    boolean holds(String id) {
        return lock.grant(ClaimFixtures.id(id)).isPresent();
    }

    long token(String id) {
        return lock.grant(ClaimFixtures.id(id)).orElseThrow().token();
    }

    List<String> holders() {
        return lock.grants().stream().map(grant -> shortId(grant.claim().id())).toList();
    }

    List<String> waiters() {
        return lock.queue().stream().map(claim -> shortId(claim.id())).toList();
    }

    static String shortId(ClaimId id) {
        return id.session() + id.number();
    }
}
