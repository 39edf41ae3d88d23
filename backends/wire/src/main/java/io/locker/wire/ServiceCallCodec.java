package io.locker.wire;

import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.statemachine.ClaimId;
import io.locker.wire.proto.Proto;

/** A codec that converts a client's calls to and from Protobuf. */
public final class ServiceCallCodec {
    private ServiceCallCodec() {}

    /** Encodes a call. The result has no kind if a client may not send it, so that the receiver refuses it. */
    public static Proto.Call write(ServiceCall call) {
        Proto.Call.Builder out = Proto.Call.newBuilder().setId(call.id());
        switch (call) {
            case ServiceCall.ExecuteCommand carry -> {
                new CommandEncoder(out).encode(carry.command());
                if (carry.mayDefer() && out.hasRelease()) {
                    out.getReleaseBuilder().setMayDefer(true);
                }
            }
            case ServiceCall.ResumeSession resume ->
                out.setResume(Proto.Resume.newBuilder().setSession(resume.session()));
            case ServiceCall.InspectLock inspect ->
                out.setLook(Proto.Look.newBuilder().setLock(inspect.name().value()));
            case ServiceCall.ListNames list ->
                out.setListNames(Proto.ListNames.newBuilder()
                        .setPrefix(list.prefix())
                        .setAfter(list.after())
                        .setLimit(list.limit()));
        }
        return out.build();
    }

    /**
     * Decodes a call.
     *
     * @throws IllegalArgumentException if the call is invalid, or this version does not support it
     */
    public static ServiceCall read(Proto.Call call) {
        long id = call.getId();
        return switch (call.getKindCase()) {
            case RESUME ->
                new ServiceCall.ResumeSession(
                        id, ClaimId.checkSession(call.getResume().getSession()));
            case LOOK ->
                new ServiceCall.InspectLock(id, new LockName(call.getLook().getLock()));
            case LIST_NAMES -> listNames(id, call.getListNames());
            default ->
                new ServiceCall.ExecuteCommand(
                        id, CommandDecoder.command(call), call.getRelease().getMayDefer());
        };
    }

    private static ServiceCall listNames(long id, Proto.ListNames list) {
        if (list.getLimit() < 0) {
            throw new IllegalArgumentException("The limit must not be negative. limit=" + list.getLimit());
        }
        return new ServiceCall.ListNames(id, list.getPrefix(), list.getAfter(), list.getLimit());
    }
}
