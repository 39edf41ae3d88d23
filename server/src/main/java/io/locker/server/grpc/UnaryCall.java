package io.locker.server.grpc;

import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.server.access.NotAuthenticatedException;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.MessageSink;
import io.locker.server.engine.NotServingException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A sink for a call with a single response. */
final class UnaryCall<T> implements MessageSink {
    private final ServerCallStreamObserver<T> client;
    private final Translation<T> translation;
    private final GrpcEndpoint endpoint;
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicReference<@Nullable ClientConnection> clientConnection = new AtomicReference<>();

    /** Converts the engine's response to the gRPC response. */
    interface Translation<T> {
        @Nullable
        T of(ServiceMessage.Response answer);
    }

    UnaryCall(ServerCallStreamObserver<T> client, Translation<T> translation, GrpcEndpoint endpoint) {
        this.client = client;
        this.translation = translation;
        this.endpoint = endpoint;
        client.setOnCancelHandler(() -> {
            over.set(true);
            leave();
        });
    }

    void ask(ConnectionAcceptor acceptor, ServiceCall call) {
        try {
            ClientConnection made = acceptor.connect(this);
            clientConnection.set(made);
            if (over.get()) {
                leave();
            } else {
                made.send(List.of(call));
            }
        } catch (NotServingException e) {
            fail(endpoint.elsewhere(String.valueOf(e.getMessage()), e.leader()));
        } catch (NotAuthenticatedException e) {
            fail(GrpcErrors.unknown(e));
        } catch (LockException e) {
            fail(GrpcErrors.failed(e));
        }
    }

    private void leave() {
        ClientConnection leaving = clientConnection.getAndSet(null);
        if (leaving != null) {
            endpoint.aside(leaving::close);
        }
    }

    private void fail(StatusRuntimeException why) {
        if (over.compareAndSet(false, true)) {
            client.onError(why);
            leave();
        }
    }

    @Override
    public void deliver(List<ServiceMessage> messages) {
        for (ServiceMessage message : messages) {
            switch (message) {
                case ServiceMessage.Failed failed -> fail(GrpcErrors.failed(failed.why()));
                case ServiceMessage.Response answer -> answered(answer);
                case ServiceMessage.ReleaseAccepted _, ServiceMessage.SessionEvent _ -> {}
            }
        }
    }

    private void answered(ServiceMessage.Response answer) {
        T said = translation.of(answer);
        if (said == null) {
            fail(GrpcErrors.broken());
        } else if (over.compareAndSet(false, true)) {
            client.onNext(said);
            client.onCompleted();
            leave();
        }
    }

    @Override
    public long unsentBytes() {
        return 0;
    }

    @Override
    public void end(BackendUnavailableException why, Optional<String> leader) {
        fail(endpoint.elsewhere(String.valueOf(why.getMessage()), leader));
    }
}
