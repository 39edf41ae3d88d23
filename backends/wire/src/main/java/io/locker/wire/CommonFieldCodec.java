package io.locker.wire;

import io.locker.api.LockMode;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Grant;
import io.locker.statemachine.LockAttachment;
import io.locker.wire.proto.Proto;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the fields that calls and messages have in common. */
final class CommonFieldCodec {
    /** No claim has this session, so the session is always written. */
    static final String NOBODY = "";

    private CommonFieldCodec() {}

    static Proto.Request request(RequestId request) {
        return Proto.Request.newBuilder()
                .setSession(request.session())
                .setNumber(request.number())
                .setDone(request.done())
                .build();
    }

    static RequestId request(Proto.Request request) {
        return new RequestId(request.getSession(), request.getNumber(), request.getDone());
    }

    /** Encodes a claim id, omitting the session if it is the caller's own. */
    static Proto.ClaimId id(ClaimId id, String asking) {
        Proto.ClaimId.Builder out = Proto.ClaimId.newBuilder().setNumber(id.number());
        if (!id.session().equals(asking)) {
            out.setSession(id.session());
        }
        return out.build();
    }

    static ClaimId id(Proto.ClaimId id, String asking) {
        return new ClaimId(id.getSession().isEmpty() ? asking : id.getSession(), id.getNumber());
    }

    static Proto.Mode mode(LockMode mode) {
        return switch (mode) {
            case EXCLUSIVE -> Proto.Mode.EXCLUSIVE;
            case UPDATE -> Proto.Mode.UPDATE;
            case SHARED -> Proto.Mode.SHARED;
        };
    }

    static LockMode mode(Proto.Mode mode) {
        return switch (mode) {
            case EXCLUSIVE -> LockMode.EXCLUSIVE;
            case UPDATE -> LockMode.UPDATE;
            case SHARED -> LockMode.SHARED;
            case UNRECOGNIZED ->
                throw new IllegalArgumentException("This version of Locker does not support this lock mode.");
        };
    }

    static Proto.Claim claim(Claim claim, String asking) {
        Demand demand = claim.demand();
        ClaimOrigin origin = claim.origin();
        return Proto.Claim.newBuilder()
                .setId(id(claim.id(), asking))
                .setDemand(Proto.Demand.newBuilder()
                        .setMode(mode(demand.mode()))
                        .setPermits(demand.permits())
                        .setLimit(demand.limit()))
                .setHolder(origin.holder())
                .setPurpose(origin.purpose())
                .setActor(origin.actor())
                .setPayload(claim.payload())
                .build();
    }

    static Claim claim(Proto.Claim claim, String asking) {
        Proto.Demand demand = claim.getDemand();
        return new Claim(
                id(claim.getId(), asking),
                demand(demand),
                new ClaimOrigin(claim.getHolder(), claim.getPurpose(), claim.getActor()),
                claim.getPayload(),
                List.of());
    }

    /** Decodes a demand. One without permits or a limit is a shared constant, which avoids an allocation. */
    private static Demand demand(Proto.Demand demand) {
        LockMode mode = mode(demand.getMode());
        return demand.getPermits() == 0 && demand.getLimit() == 0
                ? Demand.of(mode)
                : new Demand(mode, demand.getPermits(), limit(demand));
    }

    private static int limit(Proto.Demand demand) {
        if (demand.getLimit() < 0) {
            throw new IllegalArgumentException("A semaphore must have at least one permit. limit=" + demand.getLimit());
        }
        return demand.getLimit();
    }

    static Proto.Grant grant(Grant grant) {
        return Proto.Grant.newBuilder()
                .setClaim(claim(grant.claim(), NOBODY))
                .setToken(grant.token())
                .setSince(grant.since())
                .build();
    }

    static Grant grant(Proto.Grant grant) {
        return new Grant(claim(grant.getClaim(), NOBODY), grant.getToken(), grant.getSince());
    }

    static Proto.Surroundings surroundings(LockDetails lock) {
        Proto.Surroundings.Builder out = Proto.Surroundings.newBuilder()
                .setWaiting(lock.waiting())
                .setDrawn(lock.drawn())
                .setNow(lock.now());
        LockAttachment attached = lock.attached();
        if (attached != null) {
            out.setAttached(Proto.Attached.newBuilder()
                    .setText(attached.text())
                    .setAt(attached.at())
                    .setUntil(attached.until()));
        }
        return out.build();
    }

    static LockDetails surroundings(Proto.Surroundings lock) {
        return new LockDetails(lock.getWaiting(), lock.getDrawn(), attached(lock), lock.getNow());
    }

    private static @Nullable LockAttachment attached(Proto.Surroundings lock) {
        if (!lock.hasAttached()) {
            return null;
        }
        Proto.Attached attached = lock.getAttached();
        return new LockAttachment(attached.getText(), attached.getAt(), attached.getUntil());
    }
}
