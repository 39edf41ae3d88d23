package io.locker.server.grpc;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.locker.api.NotPermittedException;
import io.locker.internal.failure.Causes;
import io.locker.server.access.Administrator;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.access.NotAuthenticatedException;
import io.locker.server.engine.NodeAdministration;
import io.locker.server.engine.NotServingException;
import io.locker.server.engine.ServerStatus;
import io.locker.server.log.ClusterIdStatus;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStatus;
import io.locker.spi.TimeSource;
import io.locker.wire.proto.ClusterGrpc;
import io.locker.wire.proto.Proto;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The gRPC service for the node's status and for membership changes. */
final class ClusterService extends ClusterGrpc.ClusterImplBase {
    private final NodeAdministration node;
    private final ClientAuthenticator admission;
    private final GrpcEndpoint endpoint;
    private final Supplier<GrpcEndpoint.Space> latestSpace;
    private final AtomicReference<@Nullable BackupStream> present = new AtomicReference<>();

    ClusterService(GrpcEndpoint.ServedNode behind, GrpcEndpoint endpoint) {
        node = behind.node();
        latestSpace = behind.space();
        admission = behind.admission();
        this.endpoint = endpoint;
    }

    @Override
    public void status(Proto.StatusRequest request, StreamObserver<Proto.StatusResponse> client) {
        if (administrator(client) == null) {
            return;
        }
        ServerStatus status = node.status();
        LogStatus log = status.log();
        GrpcEndpoint.Space space = latestSpace.get();
        client.onNext(Proto.StatusResponse.newBuilder()
                .setNode(log.address())
                .setClusterId(endpoint.clusterId())
                .setServes(status.serves())
                .setTerm(log.term())
                .setLeader(log.leader().orElse(""))
                .addAllMembers(log.members())
                .setApplied(log.applied())
                .setLines(status.table().lines())
                .setSessions(status.table().sessions())
                .setLocks(status.table().locks())
                .setGrants(status.table().grants())
                .setFailure(status.failure().orElse(""))
                .setWaitsFor(log.waitsFor().orElse(""))
                .setDataFault(node.log().dataFault().orElse(""))
                .setDiskFreeBytes(space.diskFree())
                .setDiskSizeBytes(space.diskSize())
                .setFileSystem(space.disk().fileSystem())
                .setFsyncRunningMillis(space.disk().fsyncRunningMillis())
                .setTableBytes(space.table())
                .setTableLimitBytes(space.tableLimit())
                .putAllMemberAddresses(endpoint.addresses(log.members()))
                .setVersion(
                        Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "development"))
                .build());
        client.onCompleted();
    }

    @Override
    public void identify(Proto.IdentifyRequest request, StreamObserver<Proto.IdentifyResponse> client) {
        ClusterIdStatus cluster = node.clusterId();
        client.onNext(Proto.IdentifyResponse.newBuilder()
                .setClusterId(cluster.id())
                .setLeaderHasId(cluster.leaderHasId())
                .build());
        client.onCompleted();
    }

    @Override
    public void addNode(Proto.AddNodeRequest request, StreamObserver<Proto.AddNodeResponse> client) {
        change(
                client,
                "add " + request.getNode(),
                () -> node.log().add(request.getNode()),
                Proto.AddNodeResponse.getDefaultInstance());
    }

    @Override
    public void removeNode(Proto.RemoveNodeRequest request, StreamObserver<Proto.RemoveNodeResponse> client) {
        change(
                client,
                "remove " + request.getNode(),
                () -> node.log().remove(request.getNode()),
                Proto.RemoveNodeResponse.getDefaultInstance());
    }

    @Override
    public void transferLead(Proto.TransferLeadRequest request, StreamObserver<Proto.TransferLeadResponse> client) {
        change(
                client,
                "transfer " + request.getNode(),
                () -> new LeaderTransfer(node, request.getNode(), TimeSource.system()).start(),
                Proto.TransferLeadResponse.getDefaultInstance());
    }

    @Override
    public void takeSnapshot(Proto.TakeSnapshotRequest request, StreamObserver<Proto.TakeSnapshotResponse> client) {
        Administrator user = administrator(client);
        if (user != null) {
            CompletableFuture<Void> saved = node.log().snapshot();
            answer(
                    client,
                    audited(saved, user, "snapshot", () -> true),
                    Proto.TakeSnapshotResponse.getDefaultInstance());
        }
    }

    @Override
    public void backUp(Proto.BackUpRequest request, StreamObserver<Proto.BackUpPart> client) {
        Administrator user = administrator(client);
        if (user == null) {
            return;
        }
        BackupStream stream = new BackupStream((ServerCallStreamObserver<Proto.BackUpPart>) client);
        if (node.status().log().leads()) {
            CompletableFuture<Void> _ = audited(stream.sent(), user, "backup", () -> true);
        }
        BackupStream before = present.getAndSet(stream);
        if (before != null) {
            before.giveWay();
        }
        CompletableFuture<Void> _ = node.backup()
                .handleAsync(
                        (backup, why) -> {
                            if (why == null) {
                                stream.begin(backup);
                            } else {
                                stream.fail(refusal(Causes.unwrap(why)));
                            }
                            return null;
                        },
                        endpoint::aside);
    }

    private StatusRuntimeException refusal(Throwable why) {
        return why instanceof NotServingException elsewhere
                ? endpoint.elsewhere(String.valueOf(why.getMessage()), elsewhere.leader())
                : GrpcErrors.broken();
    }

    /** Returns the administrator, or null after sending an error to a client that is not one. */
    private @Nullable Administrator administrator(StreamObserver<?> client) {
        try {
            return admission.requireAdministrator(CredentialsInterceptor.credentials());
        } catch (NotAuthenticatedException e) {
            client.onError(GrpcErrors.unknown(e));
        } catch (NotPermittedException e) {
            client.onError(GrpcErrors.failed(e));
        }
        return null;
    }

    /** Performs a change, which only the leader can do. */
    private <T extends Message> void change(
            StreamObserver<T> client, String what, Supplier<CompletableFuture<Void>> change, T done) {
        Administrator user = administrator(client);
        if (user == null) {
            return;
        }
        LogStatus log = node.status().log();
        if (!log.leads()) {
            client.onError(endpoint.elsewhere("This node is not the leader. node=" + log.address(), log.leader()));
            return;
        }
        try {
            // The next leader may still commit a change of members that this one began.
            answer(
                    client,
                    audited(change.get(), user, what, () -> node.status().log().leads()),
                    done);
        } catch (IllegalArgumentException | LogException e) {
            user.record(what, Administrator.Outcome.FAILED, String.valueOf(e.getMessage()));
            client.onError(
                    Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
        }
    }

    /** Records the outcome of an action. A failure counts as unknown unless it is certain. */
    private CompletableFuture<Void> audited(
            CompletableFuture<Void> action, Administrator user, String what, BooleanSupplier failureIsCertain) {
        return action.whenCompleteAsync(
                (nothing, why) -> {
                    if (why == null) {
                        user.record(what, Administrator.Outcome.DONE, "");
                    } else {
                        Administrator.Outcome outcome = failureIsCertain.getAsBoolean()
                                ? Administrator.Outcome.FAILED
                                : Administrator.Outcome.UNKNOWN;
                        user.record(
                                what, outcome, String.valueOf(Causes.unwrap(why).getMessage()));
                    }
                },
                endpoint::aside);
    }

    private <T extends Message> void answer(StreamObserver<T> client, CompletableFuture<Void> change, T done) {
        CompletableFuture<Void> _ = change.whenCompleteAsync(
                (nothing, why) -> {
                    if (why == null) {
                        client.onNext(done);
                        client.onCompleted();
                    } else {
                        client.onError(Status.FAILED_PRECONDITION
                                .withDescription(Causes.unwrap(why).getMessage())
                                .asRuntimeException());
                    }
                },
                endpoint::aside);
    }
}
