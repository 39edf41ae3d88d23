package io.locker.server.grpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.server.access.NotAuthenticatedException;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.MessageSink;
import io.locker.server.engine.NotServingException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.wire.FrameQueue;
import io.locker.wire.ServiceCallCodec;
import io.locker.wire.ServiceMessageCodec;
import io.locker.wire.proto.Proto;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One client's gRPC stream, attached to a connection to the engine.
 *
 * <p>The network thread forwards the calls. The thread that produces a message writes it if the client is ready;
 * otherwise it is buffered, and buffered messages are sent together. Reading pauses while too many calls are pending,
 * so a client that sends too fast slows down only itself and its network connection.
 *
 * <p>A message can carry a ping, because gRPC's own pings are at least ten seconds apart, which is too slow for a short
 * lease. A slow reader is disconnected, because gRPC would buffer without a limit.
 *
 * <p>A follower ends the stream with a trailer that names the leader. A node that knows no leader delays that answer.
 * If clients polled instead, they would find the new leader later, and load the nodes.
 */
final class ClientStream implements MessageSink, StreamObserver<Proto.Calls> {
    private static final System.Logger LOG = System.getLogger(ClientStream.class.getName());

    private final ServerCallStreamObserver<Proto.Words> client;
    private final GrpcEndpoint endpoint;
    private final EndpointLimits limits;
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final FrameQueue<Proto.Word, Proto.Words> unsent = FrameQueue.ofServer();

    @GuardedBy("mutex")
    private @Nullable ClientConnection clientConnection;

    @GuardedBy("mutex")
    private boolean open;

    @GuardedBy("mutex")
    private boolean ended;

    @GuardedBy("mutex")
    private boolean gone;

    @GuardedBy("mutex")
    private int unanswered;

    @GuardedBy("mutex")
    private boolean withheld;

    ClientStream(ServerCallStreamObserver<Proto.Words> client, GrpcEndpoint endpoint) {
        this.client = client;
        this.endpoint = endpoint;
        limits = endpoint.limits();
        client.disableAutoRequest();
        client.setOnReadyHandler(this::send);
        client.setOnCancelHandler(this::leave);
        client.setOnCloseHandler(this::leave);
    }

    /**
     * Accepts the client with a welcome, or redirects it. While no leader is known, the client waits up to
     * {@code maxWait}.
     */
    void begin(ConnectionAcceptor acceptor, Duration maxWait) {
        endpoint.entered(this);
        enter(acceptor, maxWait);
    }

    private void enter(ConnectionAcceptor acceptor, Duration maxWait) {
        try {
            ClientConnection made = acceptor.connect(this);
            boolean already;
            synchronized (mutex) {
                clientConnection = made;
                already = gone;
            }
            if (already) {
                endpoint.aside(made::close);
            }
        } catch (NotServingException e) {
            if (e.leader().isEmpty() && !maxWait.isZero()) {
                endpoint.hold(maxWait, () -> enter(acceptor, Duration.ZERO));
                return;
            }
            endWith(endpoint.elsewhere(String.valueOf(e.getMessage()), e.leader()));
        } catch (NotAuthenticatedException e) {
            endWith(GrpcErrors.unknown(e));
        } catch (LockException e) {
            endWith(GrpcErrors.failed(e));
        } catch (RuntimeException e) {
            fail(e);
        }
        welcome();
    }

    private void welcome() {
        Proto.Word welcome = Proto.Word.newBuilder()
                .setWelcome(Proto.Welcome.newBuilder()
                        .setServer(endpoint.server())
                        .setClusterId(endpoint.clusterId())
                        .setMaxFrameBytes(limits.frameBytes())
                        .setMaxCalls(limits.calls()))
                .build();
        synchronized (mutex) {
            if (ended) {
                return;
            }
            client.onNext(Proto.Words.newBuilder().addWords(welcome).build());
            open = true;
        }
        send();
        client.request(1);
    }

    @Override
    public void onNext(Proto.Calls frame) {
        if (frame.getSerializedSize() > limits.frameBytes()) {
            endWith(GrpcErrors.large(frame.getSerializedSize(), limits.frameBytes()));
            return;
        }
        List<ServiceCall> calls = new ArrayList<>(frame.getCallsCount());
        List<Proto.Word> refused = new ArrayList<>();
        for (Proto.Call call : frame.getCallsList()) {
            try {
                calls.add(ServiceCallCodec.read(call));
            } catch (IllegalArgumentException e) {
                refused.add(ServiceMessageCodec.write(new ServiceMessage.Failed(
                        call.getId(), new NotPermittedException(String.valueOf(e.getMessage()), null))));
            }
        }
        boolean more;
        ClientConnection told;
        synchronized (mutex) {
            told = ended ? null : clientConnection;
            unsent.add(refused);
            if (frame.getPing() != 0) {
                unsent.probe(frame.getPing());
            }
            unanswered += calls.size();
            more = unanswered < limits.calls();
            withheld = !more;
        }
        if (told != null && !calls.isEmpty()) {
            tell(told, calls);
        }
        send();
        if (more) {
            client.request(1);
        }
    }

    private void tell(ClientConnection told, List<ServiceCall> calls) {
        try {
            told.send(calls);
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    @Override
    public void deliver(List<ServiceMessage> messages) {
        List<Proto.Word> written = new ArrayList<>(messages.size());
        int answers = 0;
        for (ServiceMessage message : messages) {
            written.add(ServiceMessageCodec.write(message));
            answers += message instanceof ServiceMessage.Response ? 1 : 0;
        }
        boolean more;
        boolean slow;
        synchronized (mutex) {
            if (ended) {
                return;
            }
            unsent.add(written);
            sendGuarded();
            unanswered -= answers;
            more = withheld && unanswered <= limits.calls() / 2;
            withheld &= !more;
            slow = unsent.bytes() > limits.unsentBytes();
        }
        if (slow) {
            endWith(GrpcErrors.slow(limits.unsentBytes()));
        } else if (more) {
            client.request(1);
        }
    }

    private void send() {
        synchronized (mutex) {
            sendGuarded();
        }
    }

    @GuardedBy("mutex")
    private void sendGuarded() {
        while (open && !ended && client.isReady()) {
            Proto.Words next = unsent.next();
            if (next == null) {
                return;
            }
            client.onNext(next);
        }
    }

    @Override
    public long unsentBytes() {
        synchronized (mutex) {
            return unsent.bytes();
        }
    }

    @Override
    public void end(BackendUnavailableException why, Optional<String> leader) {
        endWith(endpoint.elsewhere(String.valueOf(why.getMessage()), leader));
    }

    private void fail(RuntimeException why) {
        LOG.log(Level.ERROR, "Failed to serve a client.", why);
        endWith(GrpcErrors.broken());
    }

    private void endWith(StatusRuntimeException why) {
        synchronized (mutex) {
            if (ended) {
                return;
            }
            sendGuarded();
            ended = true;
            unsent.clear();
            client.onError(why);
        }
        endpoint.aside(this::leave);
    }

    /** Notifies the engine exactly once that the stream has ended, whatever the cause. */
    private void leave() {
        ClientConnection leaving;
        synchronized (mutex) {
            leaving = gone ? null : clientConnection;
            gone = true;
            ended = true;
            unsent.clear();
        }
        endpoint.left(this);
        if (leaving != null) {
            leaving.close();
        }
    }

    /** Called when the client has aborted the stream. */
    @Override
    public void onError(Throwable why) {
        leave();
    }

    /** Called when the client has finished sending. */
    @Override
    public void onCompleted() {
        synchronized (mutex) {
            if (!ended) {
                ended = true;
                client.onCompleted();
            }
        }
        leave();
    }
}
