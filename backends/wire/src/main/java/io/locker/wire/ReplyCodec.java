package io.locker.wire;

import io.locker.api.LockName;
import io.locker.statemachine.Reply;
import io.locker.statemachine.Reply.Refusal;
import io.locker.wire.proto.Proto;
import java.util.ArrayList;
import java.util.List;

/** Translates replies of the lock state machine. */
final class ReplyCodec {
    private static final Proto.Reply BUSY = Proto.Reply.newBuilder()
            .setBusy(Proto.Reply.Busy.getDefaultInstance())
            .build();
    private static final Proto.Reply RELEASED = Proto.Reply.newBuilder()
            .setReleased(Proto.Reply.Released.getDefaultInstance())
            .build();
    private static final Proto.Reply WITHDRAWN = Proto.Reply.newBuilder()
            .setWithdrawn(Proto.Reply.Withdrawn.getDefaultInstance())
            .build();
    private static final Proto.Reply DONE = Proto.Reply.newBuilder()
            .setDone(Proto.Reply.Done.getDefaultInstance())
            .build();
    private static final Proto.Reply UNKNOWN = Proto.Reply.newBuilder()
            .setUnknown(Proto.Reply.Unknown.getDefaultInstance())
            .build();

    private ReplyCodec() {}

    static Proto.Reply write(Reply reply) {
        return switch (reply) {
            case Reply.Granted(var grant, var number) ->
                Proto.Reply.newBuilder()
                        .setGranted(Proto.Reply.Granted.newBuilder()
                                .setGrant(CommonFieldCodec.grant(grant))
                                .setNumber(number))
                        .build();
            case Reply.Queued queued ->
                Proto.Reply.newBuilder()
                        .setQueued(Proto.Reply.Queued.newBuilder()
                                .setPosition(queued.position())
                                .setNumber(queued.number()))
                        .build();
            case Reply.Converted(var grant) ->
                Proto.Reply.newBuilder()
                        .setConverted(Proto.Reply.Converted.newBuilder().setGrant(CommonFieldCodec.grant(grant)))
                        .build();
            case Reply.Refused refused ->
                Proto.Reply.newBuilder()
                        .setRefused(Proto.Reply.Refused.newBuilder()
                                .setReason(reason(refused.reason()))
                                .setDetail(refused.detail()))
                        .build();
            case Reply.Broken broken ->
                Proto.Reply.newBuilder().setBroken(broken(broken)).build();
            case Reply.Settled(var result) ->
                Proto.Reply.newBuilder()
                        .setSettled(Proto.Reply.Settled.newBuilder().setResult(result))
                        .build();
            case Reply.Deadlock deadlock ->
                Proto.Reply.newBuilder().setDeadlock(deadlock(deadlock)).build();
            case Reply.Released _ -> RELEASED;
            case Reply.Done _ -> DONE;
            case Reply.Withdrawn _ -> WITHDRAWN;
            case Reply.Busy _ -> BUSY;
            case Reply.Unknown _ -> UNKNOWN;
        };
    }

    private static Proto.Reply.Deadlock deadlock(Reply.Deadlock deadlock) {
        Proto.Reply.Deadlock.Builder out = Proto.Reply.Deadlock.newBuilder();
        for (Reply.DeadlockStep wait : deadlock.cycle()) {
            out.addCycle(Proto.Reply.Wait.newBuilder()
                    .setActor(wait.actor())
                    .setClaim(CommonFieldCodec.id(wait.claim(), CommonFieldCodec.NOBODY))
                    .setLock(wait.lock().value()));
        }
        return out.build();
    }

    static Proto.Broken broken(Reply.Broken broken) {
        return Proto.Broken.newBuilder()
                .setBy(broken.by())
                .setReason(broken.reason())
                .setToken(broken.token())
                .build();
    }

    static Reply.Broken broken(Proto.Broken broken) {
        return new Reply.Broken(broken.getBy(), broken.getReason(), broken.getToken());
    }

    static Reply read(Proto.Reply reply) {
        return switch (reply.getKindCase()) {
            case GRANTED ->
                new Reply.Granted(
                        CommonFieldCodec.grant(reply.getGranted().getGrant()),
                        reply.getGranted().getNumber());
            case QUEUED ->
                new Reply.Queued(
                        reply.getQueued().getPosition(), reply.getQueued().getNumber());
            case BUSY -> Reply.BUSY;
            case REFUSED ->
                new Reply.Refused(
                        reason(reply.getRefused().getReason()),
                        reply.getRefused().getDetail());
            case RELEASED -> Reply.RELEASED;
            case WITHDRAWN -> Reply.WITHDRAWN;
            case CONVERTED ->
                new Reply.Converted(CommonFieldCodec.grant(reply.getConverted().getGrant()));
            case BROKEN -> broken(reply.getBroken());
            case SETTLED -> new Reply.Settled(reply.getSettled().getResult());
            case DONE -> Reply.DONE;
            case UNKNOWN -> Reply.UNKNOWN;
            case DEADLOCK -> deadlock(reply.getDeadlock());
            case KIND_NOT_SET ->
                throw new IllegalArgumentException("This version of Locker does not support this type of reply.");
        };
    }

    private static Reply deadlock(Proto.Reply.Deadlock deadlock) {
        List<Reply.DeadlockStep> cycle = new ArrayList<>(deadlock.getCycleCount());
        for (Proto.Reply.Wait wait : deadlock.getCycleList()) {
            cycle.add(new Reply.DeadlockStep(
                    wait.getActor(),
                    CommonFieldCodec.id(wait.getClaim(), CommonFieldCodec.NOBODY),
                    new LockName(wait.getLock())));
        }
        return new Reply.Deadlock(cycle);
    }

    private static Proto.Reply.Reason reason(Refusal reason) {
        return switch (reason) {
            case OTHER_KIND -> Proto.Reply.Reason.OTHER_KIND;
            case NOT_UPGRADABLE -> Proto.Reply.Reason.NOT_UPGRADABLE;
            case LIMIT_REACHED -> Proto.Reply.Reason.LIMIT_REACHED;
            case TOO_LARGE -> Proto.Reply.Reason.TOO_LARGE;
            case NEEDS_LOG -> Proto.Reply.Reason.NEEDS_LOG;
            case STALE -> Proto.Reply.Reason.STALE;
            case SESSION_ENDED -> Proto.Reply.Reason.SESSION_ENDED;
            case NOT_YOURS -> Proto.Reply.Reason.NOT_YOURS;
        };
    }

    private static Refusal reason(Proto.Reply.Reason reason) {
        return switch (reason) {
            case OTHER_KIND -> Refusal.OTHER_KIND;
            case NOT_UPGRADABLE -> Refusal.NOT_UPGRADABLE;
            case LIMIT_REACHED -> Refusal.LIMIT_REACHED;
            case TOO_LARGE -> Refusal.TOO_LARGE;
            case NEEDS_LOG -> Refusal.NEEDS_LOG;
            case STALE -> Refusal.STALE;
            case SESSION_ENDED -> Refusal.SESSION_ENDED;
            case NOT_YOURS -> Refusal.NOT_YOURS;
            case UNSPECIFIED, UNRECOGNIZED ->
                throw new IllegalArgumentException(
                        "The call was refused for a reason that this version does not recognize.");
        };
    }
}
