package io.locker.wire;

import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Event;
import io.locker.wire.proto.Proto;

/** Translates events of the lock state machine. */
final class EventCodec {
    private EventCodec() {}

    static Proto.Event write(Event event) {
        Proto.Event.Builder out = Proto.Event.newBuilder();
        switch (event) {
            case Event.Granted granted ->
                out.setGranted(Proto.Event.Granted.newBuilder()
                        .setLock(granted.lock().value())
                        .setGrant(CommonFieldCodec.grant(granted.grant()))
                        .setWaiting(granted.waiting()));
            case Event.Converted converted ->
                out.setConverted(Proto.Event.Converted.newBuilder()
                        .setLock(converted.lock().value())
                        .setGrant(CommonFieldCodec.grant(converted.grant())));
            case Event.Broken broken ->
                out.setBroken(Proto.Event.HoldBroken.newBuilder()
                        .setLock(broken.lock().value())
                        .setClaim(CommonFieldCodec.id(broken.claim(), CommonFieldCodec.NOBODY))
                        .setNote(ReplyCodec.broken(broken.note())));
            case Event.Settled settled ->
                out.setSettled(Proto.Event.Settled.newBuilder()
                        .setLock(settled.lock().value())
                        .setClaim(CommonFieldCodec.id(settled.claim(), CommonFieldCodec.NOBODY))
                        .setResult(settled.result()));
            case Event.Contended contended ->
                out.setContended(Proto.Event.Contended.newBuilder()
                        .setLock(contended.lock().value())
                        .setClaim(CommonFieldCodec.id(contended.claim(), CommonFieldCodec.NOBODY)));
            case Event.SessionEnded ended ->
                out.setSessionEnded(Proto.Event.SessionEnded.newBuilder()
                        .setSession(ended.session())
                        .setExpired(ended.expired()));
        }
        return out.build();
    }

    static Event read(Proto.Event event) {
        return switch (event.getKindCase()) {
            case GRANTED -> {
                Proto.Event.Granted granted = event.getGranted();
                yield new Event.Granted(
                        new LockName(granted.getLock()),
                        CommonFieldCodec.grant(granted.getGrant()),
                        granted.getWaiting());
            }
            case CONVERTED -> {
                Proto.Event.Converted converted = event.getConverted();
                yield new Event.Converted(
                        new LockName(converted.getLock()), CommonFieldCodec.grant(converted.getGrant()));
            }
            case BROKEN -> {
                Proto.Event.HoldBroken broken = event.getBroken();
                yield new Event.Broken(
                        new LockName(broken.getLock()),
                        CommonFieldCodec.id(broken.getClaim(), CommonFieldCodec.NOBODY),
                        ReplyCodec.broken(broken.getNote()));
            }
            case SETTLED -> {
                Proto.Event.Settled settled = event.getSettled();
                yield new Event.Settled(
                        new LockName(settled.getLock()),
                        CommonFieldCodec.id(settled.getClaim(), CommonFieldCodec.NOBODY),
                        settled.getResult());
            }
            case CONTENDED -> {
                Proto.Event.Contended contended = event.getContended();
                yield new Event.Contended(
                        new LockName(contended.getLock()),
                        CommonFieldCodec.id(contended.getClaim(), CommonFieldCodec.NOBODY));
            }
            case SESSION_ENDED ->
                new Event.SessionEnded(
                        ClaimId.checkSession(event.getSessionEnded().getSession()),
                        event.getSessionEnded().getExpired());
            case KIND_NOT_SET ->
                throw new IllegalArgumentException("This version of Locker does not support this type of event.");
        };
    }
}
