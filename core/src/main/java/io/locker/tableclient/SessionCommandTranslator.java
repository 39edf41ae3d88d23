package io.locker.tableclient;

import io.locker.api.LimitReachedException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockView;
import io.locker.statemachine.RefusalMessages;
import io.locker.statemachine.Reply;

/** What is said to a table on behalf of a session, and what its replies mean to those who asked. */
final class SessionCommandTranslator {
    private SessionCommandTranslator() {}

    /** What a session asks, as the table knows it. */
    static Command command(BackendRequest request) {
        if (request instanceof BackendRequest.OpenSession open) {
            long lease = open.session().timeToLive().toNanos() / 1_000;
            return new Command.OpenSession(open.session().id(), open.session().holder(), lease);
        }
        return request instanceof BackendRequest.Heartbeat beat
                ? new Command.Heartbeat(beat.session())
                : new Command.CloseSession(((BackendRequest.CloseSession) request).session());
    }

    /** What the table said to a question of a session. */
    static BackendResponse seen(Reply reply, boolean closes) {
        if (reply instanceof Reply.Refused refused) {
            return new BackendResponse.Failed(new LimitReachedException(RefusalMessages.of(refused)));
        }
        return new BackendResponse.Alive(reply instanceof Reply.Done && !closes);
    }

    /** The token of whoever holds a lock or keeps others out; 0 if nobody does. */
    static long token(LockView lock) {
        if (!lock.grants().isEmpty()) {
            return lock.grants().get(0).token();
        }
        return lock.lingering().stream()
                .mapToLong(end -> end.grant().token())
                .findFirst()
                .orElse(0);
    }

    /**
     * A service of an earlier version does not say which number a claim drew that it granted at once. If that is the
     * first answer, no later claim has drawn one.
     */
    static Reply numbered(CommandExecuted replied) {
        LockDetails lock = replied.lock();
        return replied.reply() instanceof Reply.Granted granted && granted.number() == 0 && lock != null
                ? new Reply.Granted(granted.grant(), lock.drawn())
                : replied.reply();
    }
}
