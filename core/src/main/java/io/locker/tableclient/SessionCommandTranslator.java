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
        return switch (request) {
            case BackendRequest.OpenSession open -> {
                long lease = open.session().timeToLive().toNanos() / 1_000;
                yield new Command.OpenSession(
                        open.session().id(), open.session().holder(), lease);
            }
            case BackendRequest.Heartbeat beat -> new Command.Heartbeat(beat.session());
            case BackendRequest.CloseSession close -> new Command.CloseSession(close.session());
            case BackendRequest.Read _,
                    BackendRequest.Post _,
                    BackendRequest.Write _,
                    BackendRequest.FindDeadSessions _ ->
                throw new IllegalArgumentException("Only a store has this request. request=" + request);
        };
    }

    /** Converts the table's reply to a session request into a response. */
    static BackendResponse seen(Reply reply, boolean closes) {
        return switch (reply) {
            case Reply.Refused refused ->
                new BackendResponse.Failed(new LimitReachedException(RefusalMessages.of(refused)));
            case Reply.Done _ -> new BackendResponse.Alive(!closes);
            case Reply.Granted _,
                    Reply.Queued _,
                    Reply.Busy _,
                    Reply.Released _,
                    Reply.Withdrawn _,
                    Reply.Converted _,
                    Reply.Broken _,
                    Reply.Settled _,
                    Reply.Unknown _,
                    Reply.Deadlock _ -> new BackendResponse.Alive(false);
        };
    }

    /**
     * Returns the token of the first holder, or else of a released hold within its minimum hold time; 0 if there is
     * none.
     */
    static long token(LockView lock) {
        if (!lock.grants().isEmpty()) {
            return lock.grants().getFirst().token();
        }
        return lock.lingering().stream()
                .mapToLong(end -> end.grant().token())
                .findFirst()
                .orElse(0);
    }
}
