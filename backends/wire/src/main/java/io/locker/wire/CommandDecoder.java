package io.locker.wire;

import io.locker.api.LockName;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.wire.proto.Proto;
import java.util.Map;
import java.util.TreeMap;

/** Reads commands out of a call. */
final class CommandDecoder {
    private CommandDecoder() {}

    static Command command(Proto.Call call) {
        return switch (call.getKindCase()) {
            case OPEN_SESSION -> openSession(call.getOpenSession());
            // These two commands do not validate the session id themselves.
            case BEAT ->
                new Command.Heartbeat(ClaimId.checkSession(call.getBeat().getSession()));
            case CLOSE_SESSION ->
                new Command.CloseSession(
                        ClaimId.checkSession(call.getCloseSession().getSession()));
            case ACQUIRE -> acquire(call.getAcquire());
            case WITHDRAW -> withdraw(call.getWithdraw());
            case RELEASE -> release(call.getRelease());
            case CONVERT -> convert(call.getConvert());
            case SETTLE -> settle(call.getSettle());
            case ATTACH -> attach(call.getAttach());
            case BREAK_HOLDS -> breakHolds(call.getBreakHolds());
            case RESUME, LOOK, LIST_NAMES, KIND_NOT_SET ->
                throw new IllegalArgumentException("This version of Locker does not support this type of call.");
        };
    }

    private static Command openSession(Proto.OpenSession command) {
        return new Command.OpenSession(command.getSession(), command.getHolder(), command.getLease());
    }

    private static Command acquire(Proto.Acquire command) {
        if (command.getClaim().getTogetherCount() > 0) {
            throw new IllegalArgumentException(
                    "A claim must not name several locks; acquire them one by one, in the order of their names.");
        }
        RequestId request = CommonFieldCodec.request(command.getRequest());
        return new Command.Acquire(
                request,
                new LockName(command.getLock()),
                CommonFieldCodec.claim(command.getClaim(), request.session()),
                command.getMayWait());
    }

    private static Command withdraw(Proto.Withdraw command) {
        RequestId request = CommonFieldCodec.request(command.getRequest());
        return new Command.Withdraw(request, CommonFieldCodec.id(command.getClaim(), request.session()));
    }

    private static Command release(Proto.Release command) {
        RequestId request = CommonFieldCodec.request(command.getRequest());
        return new Command.Release(
                request, CommonFieldCodec.id(command.getClaim(), request.session()), command.getAtLeast());
    }

    private static Command convert(Proto.Convert command) {
        RequestId request = CommonFieldCodec.request(command.getRequest());
        return new Command.Convert(
                request,
                CommonFieldCodec.id(command.getClaim(), request.session()),
                CommonFieldCodec.mode(command.getMode()),
                command.getMayWait());
    }

    private static Command settle(Proto.Settle command) {
        RequestId request = CommonFieldCodec.request(command.getRequest());
        Map<ClaimId, String> results = new TreeMap<>();
        for (Proto.Result result : command.getResultsList()) {
            ClaimId claim = CommonFieldCodec.id(result.getClaim(), request.session());
            if (results.put(claim, result.getText()) != null) {
                throw new IllegalArgumentException("A claim must not be settled twice. claim=" + claim);
            }
        }
        return new Command.Settle(request, CommonFieldCodec.id(command.getClaim(), request.session()), results);
    }

    private static Command attach(Proto.Attach command) {
        RequestId request = CommonFieldCodec.request(command.getRequest());
        return new Command.Attach(
                request,
                CommonFieldCodec.id(command.getClaim(), request.session()),
                command.getText(),
                command.getKeep());
    }

    private static Command breakHolds(Proto.BreakHolds command) {
        return new Command.BreakHolds(
                new LockName(command.getLock()), command.getBy(), command.getReason(), command.getToken());
    }
}
