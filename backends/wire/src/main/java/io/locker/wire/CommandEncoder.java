package io.locker.wire;

import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.wire.proto.Proto;

/** Encodes a command as a call. A command that clients may not send gets no kind, so that the server refuses it. */
final class CommandEncoder {
    private final Proto.Call.Builder call;

    CommandEncoder(Proto.Call.Builder call) {
        this.call = call;
    }

    Proto.Call.Builder encode(Command command) {
        return switch (command) {
            case Command.OpenSession open ->
                call.setOpenSession(Proto.OpenSession.newBuilder()
                        .setSession(open.session())
                        .setHolder(open.holder())
                        .setLease(open.lease()));
            case Command.Heartbeat beat -> call.setBeat(Proto.Beat.newBuilder().setSession(beat.session()));
            case Command.CloseSession close ->
                call.setCloseSession(Proto.CloseSession.newBuilder().setSession(close.session()));
            case Command.ExpireSession _,
                    Command.NewTerm _,
                    Command.Tick _,
                    Command.RaiseTokens _,
                    Command.ReleaseOne _ -> call;
            case Command.Acquire acquire -> acquire(acquire);
            case Command.Withdraw withdraw -> withdraw(withdraw);
            case Command.Release release -> release(release);
            case Command.Convert convert -> convert(convert);
            case Command.Settle settle -> settle(settle);
            case Command.Attach attach -> attach(attach);
            case Command.BreakHolds breaking ->
                call.setBreakHolds(Proto.BreakHolds.newBuilder()
                        .setLock(breaking.lock().value())
                        .setBy(breaking.by())
                        .setReason(breaking.reason())
                        .setToken(breaking.token()));
        };
    }

    private Proto.Call.Builder acquire(Command.Acquire command) {
        RequestId request = command.request();
        return call.setAcquire(Proto.Acquire.newBuilder()
                .setRequest(CommonFieldCodec.request(request))
                .setLock(command.lock().value())
                .setClaim(CommonFieldCodec.claim(command.claim(), request.session()))
                .setMayWait(command.mayWait()));
    }

    private Proto.Call.Builder withdraw(Command.Withdraw command) {
        RequestId request = command.request();
        return call.setWithdraw(Proto.Withdraw.newBuilder()
                .setRequest(CommonFieldCodec.request(request))
                .setClaim(CommonFieldCodec.id(command.claim(), request.session())));
    }

    private Proto.Call.Builder release(Command.Release command) {
        RequestId request = command.request();
        return call.setRelease(Proto.Release.newBuilder()
                .setRequest(CommonFieldCodec.request(request))
                .setClaim(CommonFieldCodec.id(command.claim(), request.session()))
                .setAtLeast(command.atLeast()));
    }

    private Proto.Call.Builder convert(Command.Convert command) {
        RequestId request = command.request();
        return call.setConvert(Proto.Convert.newBuilder()
                .setRequest(CommonFieldCodec.request(request))
                .setClaim(CommonFieldCodec.id(command.claim(), request.session()))
                .setMode(CommonFieldCodec.mode(command.mode()))
                .setMayWait(command.mayWait()));
    }

    private Proto.Call.Builder settle(Command.Settle command) {
        RequestId request = command.request();
        Proto.Settle.Builder settle = Proto.Settle.newBuilder()
                .setRequest(CommonFieldCodec.request(request))
                .setClaim(CommonFieldCodec.id(command.claim(), request.session()));
        command.results()
                .forEach((claim, text) -> settle.addResults(Proto.Result.newBuilder()
                        .setClaim(CommonFieldCodec.id(claim, request.session()))
                        .setText(text)));
        return call.setSettle(settle);
    }

    private Proto.Call.Builder attach(Command.Attach command) {
        RequestId request = command.request();
        return call.setAttach(Proto.Attach.newBuilder()
                .setRequest(CommonFieldCodec.request(request))
                .setClaim(CommonFieldCodec.id(command.claim(), request.session()))
                .setText(command.text())
                .setKeep(command.keep()));
    }
}
