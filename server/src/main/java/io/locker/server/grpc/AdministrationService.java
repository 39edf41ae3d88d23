package io.locker.server.grpc;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.locker.api.LockName;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage.CommandExecuted;
import io.locker.service.ServiceMessage.LockInspected;
import io.locker.service.ServiceMessage.NamesListed;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.locker.wire.proto.AdministrationGrpc;
import io.locker.wire.proto.Proto;
import java.util.function.Supplier;

/** The unary gRPC calls. Each opens a connection to the engine, sends one call, and closes it. */
final class AdministrationService extends AdministrationGrpc.AdministrationImplBase {
    private static final int USUAL_NAMES = 100;
    private static final int MOST_NAMES = 1_000;

    private final ConnectionAcceptor acceptor;
    private final GrpcEndpoint endpoint;

    AdministrationService(ConnectionAcceptor acceptor, GrpcEndpoint endpoint) {
        this.acceptor = acceptor;
        this.endpoint = endpoint;
    }

    /** The supplier converts the request to a call, and throws IllegalArgumentException if that is invalid. */
    private <T> void ask(StreamObserver<T> client, Supplier<ServiceCall> asking, UnaryCall.Translation<T> answer) {
        ServiceCall call;
        try {
            call = asking.get();
        } catch (IllegalArgumentException e) {
            client.onError(
                    Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException());
            return;
        }
        new UnaryCall<>((ServerCallStreamObserver<T>) client, answer, endpoint).ask(acceptor, call);
    }

    @Override
    public void look(Proto.LookRequest request, StreamObserver<Proto.LookResponse> client) {
        ask(
                client,
                () -> new ServiceCall.InspectLock(1, new LockName(request.getLock())),
                message -> message instanceof LockInspected inspected
                        ? Proto.LookResponse.newBuilder()
                                .setDocument(inspected.document())
                                .setWaiting(inspected.waiting())
                                .setNow(inspected.now())
                                .setTruncated(inspected.isTruncated())
                                .build()
                        : null);
    }

    @Override
    public void listNames(Proto.ListNamesRequest request, StreamObserver<Proto.ListNamesResponse> client) {
        ask(client, () -> listing(request), message -> message instanceof NamesListed listed ? names(listed) : null);
    }

    private static ServiceCall listing(Proto.ListNamesRequest request) {
        int limit = request.getLimit();
        if (limit < 0) {
            throw new IllegalArgumentException("The limit must not be negative. limit=" + limit);
        }
        int most = limit == 0 ? USUAL_NAMES : Math.min(limit, MOST_NAMES);
        return new ServiceCall.ListNames(1, request.getPrefix(), request.getAfter(), most);
    }

    private static Proto.ListNamesResponse names(NamesListed listed) {
        Proto.ListNamesResponse.Builder names = Proto.ListNamesResponse.newBuilder();
        listed.names().forEach(name -> names.addNames(name.value()));
        return names.build();
    }

    @Override
    public void break_(Proto.BreakRequest request, StreamObserver<Proto.BreakResponse> client) {
        ask(
                client,
                () -> breaking(request),
                message -> message instanceof CommandExecuted replied
                        ? Proto.BreakResponse.newBuilder()
                                .setBroken(replied.reply() instanceof Reply.Done)
                                .build()
                        : null);
    }

    private static ServiceCall breaking(Proto.BreakRequest request) {
        if (request.getBy().isBlank() || request.getReason().isBlank()) {
            throw new IllegalArgumentException(
                    "A request to break a lock must name the caller and the reason. lock=" + request.getLock());
        }
        return new ServiceCall.ExecuteCommand(
                1,
                new Command.BreakHolds(
                        new LockName(request.getLock()), request.getBy(), request.getReason(), request.getToken()));
    }
}
