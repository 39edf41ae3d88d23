package io.locker.wire;

import io.locker.api.LockName;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.ClaimStatus;
import io.locker.service.ServiceMessage.LockDetails;
import io.locker.wire.proto.Proto;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A codec that converts the service's messages to and from Protobuf. */
public final class ServiceMessageCodec {
    private ServiceMessageCodec() {}

    /** Encodes a message. */
    public static Proto.Word write(ServiceMessage message) {
        Proto.Word.Builder out = Proto.Word.newBuilder();
        switch (message) {
            case ServiceMessage.CommandExecuted replied -> {
                Proto.Replied.Builder inner =
                        Proto.Replied.newBuilder().setId(replied.id()).setReply(ReplyCodec.write(replied.reply()));
                LockDetails lock = replied.lock();
                if (lock != null) {
                    inner.setLock(CommonFieldCodec.surroundings(lock));
                }
                out.setReplied(inner);
            }
            case ServiceMessage.SessionEvent happened -> {
                Proto.Happened.Builder inner = Proto.Happened.newBuilder().setEvent(EventCodec.write(happened.event()));
                LockDetails lock = happened.lock();
                if (lock != null) {
                    inner.setLock(CommonFieldCodec.surroundings(lock));
                }
                out.setHappened(inner);
            }
            case ServiceMessage.ReleaseAccepted accepted ->
                out.setReleaseAccepted(Proto.ReleaseAccepted.newBuilder().setId(accepted.id()));
            case ServiceMessage.SessionResumed resumed -> {
                Proto.Resumed.Builder inner =
                        Proto.Resumed.newBuilder().setId(resumed.id()).setAlive(resumed.alive());
                for (ClaimStatus standing : resumed.standings()) {
                    inner.addStandings(standing(standing));
                }
                out.setResumed(inner);
            }
            case ServiceMessage.LockInspected looked ->
                out.setLooked(Proto.Looked.newBuilder()
                        .setId(looked.id())
                        .setDocument(looked.document())
                        .setWaiting(looked.waiting())
                        .setNow(looked.now())
                        .setTruncated(looked.isTruncated()));
            case ServiceMessage.NamesListed listed -> {
                Proto.Listed.Builder inner = Proto.Listed.newBuilder().setId(listed.id());
                for (LockName name : listed.names()) {
                    inner.addNames(name.value());
                }
                out.setListed(inner);
            }
            case ServiceMessage.Failed failed -> out.setFailed(FailureCodec.write(failed.id(), failed.why()));
        }
        return out.build();
    }

    private static Proto.Standing standing(ClaimStatus standing) {
        Proto.Standing.Builder out = Proto.Standing.newBuilder()
                .setLock(standing.lock().value())
                .setClaim(CommonFieldCodec.id(standing.claim(), CommonFieldCodec.NOBODY))
                .setReply(ReplyCodec.write(standing.reply()));
        LockDetails surroundings = standing.surroundings();
        if (surroundings != null) {
            out.setSurroundings(CommonFieldCodec.surroundings(surroundings));
        }
        return out.build();
    }

    /**
     * Decodes a message. Returns null for a welcome, and for a kind that this version does not support.
     *
     * @throws IllegalArgumentException if the message is invalid, or has a reply or an event that this version does not
     *     support
     */
    public static @Nullable ServiceMessage read(Proto.Word message) {
        return switch (message.getKindCase()) {
            case REPLIED -> {
                Proto.Replied replied = message.getReplied();
                yield new ServiceMessage.CommandExecuted(
                        replied.getId(),
                        ReplyCodec.read(replied.getReply()),
                        replied.hasLock() ? CommonFieldCodec.surroundings(replied.getLock()) : null);
            }
            case HAPPENED -> {
                Proto.Happened happened = message.getHappened();
                yield new ServiceMessage.SessionEvent(
                        EventCodec.read(happened.getEvent()),
                        happened.hasLock() ? CommonFieldCodec.surroundings(happened.getLock()) : null);
            }
            case RELEASE_ACCEPTED ->
                new ServiceMessage.ReleaseAccepted(message.getReleaseAccepted().getId());
            case RESUMED -> resumed(message.getResumed());
            case LOOKED -> looked(message.getLooked());
            case LISTED -> listed(message.getListed());
            case FAILED ->
                new ServiceMessage.Failed(message.getFailed().getId(), FailureCodec.read(message.getFailed()));
            case WELCOME, KIND_NOT_SET -> null;
        };
    }

    private static ServiceMessage resumed(Proto.Resumed resumed) {
        List<ClaimStatus> standings = new ArrayList<>(resumed.getStandingsCount());
        for (Proto.Standing standing : resumed.getStandingsList()) {
            standings.add(new ClaimStatus(
                    new LockName(standing.getLock()),
                    CommonFieldCodec.id(standing.getClaim(), CommonFieldCodec.NOBODY),
                    ReplyCodec.read(standing.getReply()),
                    standing.hasSurroundings() ? CommonFieldCodec.surroundings(standing.getSurroundings()) : null));
        }
        return new ServiceMessage.SessionResumed(resumed.getId(), resumed.getAlive(), standings);
    }

    private static ServiceMessage looked(Proto.Looked looked) {
        return new ServiceMessage.LockInspected(
                looked.getId(), looked.getDocument(), looked.getWaiting(), looked.getNow(), looked.getTruncated());
    }

    private static ServiceMessage listed(Proto.Listed listed) {
        List<LockName> names = new ArrayList<>(listed.getNamesCount());
        for (String name : listed.getNamesList()) {
            names.add(new LockName(name));
        }
        return new ServiceMessage.NamesListed(listed.getId(), names);
    }
}
