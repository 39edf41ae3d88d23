package io.locker.tableclient;

import io.locker.api.LimitReachedException;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockView;
import io.locker.statemachine.RefusalMessages;
import io.locker.statemachine.Reply;

/** Converts session requests into a table's commands, and the table's replies into responses. */
final class SessionCommandTranslator {
    private SessionCommandTranslator() {}

    /** Returns the command for a request to open, renew or close a session. */
    static Command command(BackendRequest request) {
        if (request instanceof BackendRequest.OpenSession open) {
            long lease = open.session().timeToLive().toNanos() / 1_000;
            return new Command.OpenSession(open.session().id(), open.session().holder(), lease);
        }
        return request instanceof BackendRequest.Heartbeat beat
                ? new Command.Heartbeat(beat.session())
                : new Command.CloseSession(((BackendRequest.CloseSession) request).session());
    }

    /** Converts the table's reply to a session request into a response. */
    static BackendResponse seen(Reply reply, boolean closes) {
        if (reply instanceof Reply.Refused refused) {
            return new BackendResponse.Failed(new LimitReachedException(RefusalMessages.of(refused)));
        }
        return new BackendResponse.Alive(reply instanceof Reply.Done && !closes);
    }

    /**
     * Returns the token of the first holder, or else of a released hold within its minimum hold time; 0 if there is
     * none.
     */
    static long token(LockView lock) {
        if (!lock.grants().isEmpty()) {
            return lock.grants().get(0).token();
        }
        return lock.lingering().stream()
                .mapToLong(end -> end.grant().token())
                .findFirst()
                .orElse(0);
    }
}
