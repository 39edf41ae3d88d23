package io.locker.server.remote;

import io.locker.server.access.Audit;
import io.locker.server.access.ClientAuthenticator;
import io.locker.server.engine.Backup;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.server.engine.MessageSink;
import io.locker.server.engine.NodeAdministration;
import io.locker.server.engine.NotServingException;
import io.locker.server.engine.ServerStatus;
import io.locker.server.grpc.EndpointLimits;
import io.locker.server.grpc.GrpcEndpoint;
import io.locker.server.log.ReplicatedLog;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.spi.TimeSource;
import io.locker.statemachine.Reply;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A server whose responses a test scripts. By default, it answers every call with Done. */
public final class ScriptedServer implements ConnectionAcceptor {
    private static final EndpointLimits SMALL = new EndpointLimits(1 << 20, 100, 256 << 10, 100);

    /** An audit log without a file. */
    private static final Audit AUDIT = new Audit(Optional.empty(), TimeSource.system(), () -> 0);

    private final NodeAdministration node = new NodeAdministration() {
        @Override
        public ServerStatus status() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ReplicatedLog log() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Backup> backup() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Void> settled() {
            return settled.copy();
        }
    };

    private final List<RecordedClient> guests = new CopyOnWriteArrayList<>();
    private volatile Function<ServiceCall, @Nullable ServiceMessage> script =
            call -> new ServiceMessage.CommandExecuted(call.id(), Reply.DONE, null);
    private volatile Consumer<MessageSink> onConnect = sink -> {};
    private volatile CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    /** One client. */
    public final class RecordedClient implements ClientConnection {
        private final MessageSink sink;
        private final List<ServiceCall> heard = Collections.synchronizedList(new ArrayList<>());
        private final AtomicInteger closed = new AtomicInteger();

        private RecordedClient(MessageSink sink) {
            this.sink = sink;
        }

        @Override
        public void send(List<ServiceCall> calls) {
            heard.addAll(calls);
            List<ServiceMessage> messages = new ArrayList<>();
            for (ServiceCall call : calls) {
                ServiceMessage message = script.apply(call);
                if (message != null) {
                    messages.add(message);
                }
            }
            if (!messages.isEmpty()) {
                sink.deliver(messages);
            }
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }

        public MessageSink sink() {
            return sink;
        }

        public List<ServiceCall> heard() {
            return heard;
        }

        /** Returns how often this connection was closed. */
        public int timesClosed() {
            return closed.get();
        }
    }

    @Override
    public ClientConnection connect(MessageSink sink) {
        RecordedClient guest = new RecordedClient(sink);
        guests.add(guest);
        onConnect.accept(sink);
        return guest;
    }

    /** Sets the function that answers calls; a null result means no response. */
    public void answer(Function<ServiceCall, @Nullable ServiceMessage> with) {
        script = with;
    }

    /** Sets the action to run for each client that connects. */
    public void onConnect(Consumer<MessageSink> act) {
        onConnect = act;
    }

    /** Starts a simulated election, during which no leader is known. */
    public void choose() {
        settled = new CompletableFuture<>();
        onConnect(sink -> {
            throw new NotServingException("This node is not the leader.", Optional.empty());
        });
    }

    /** Ends the simulated election, and sets the action to run for each client that connects. */
    public void chosen(Consumer<MessageSink> act) {
        onConnect(act);
        settled.complete(null);
    }

    public List<RecordedClient> guests() {
        return guests;
    }

    public RecordedClient lastGuest() {
        return guests.get(guests.size() - 1);
    }

    /** Serves on a free port of this machine, with small limits. */
    public GrpcEndpoint serve() {
        return serve(0);
    }

    public GrpcEndpoint serve(int port) {
        return serve(port, SMALL);
    }

    public GrpcEndpoint serve(int port, EndpointLimits limits) {
        return GrpcEndpoint.start(
                new GrpcEndpoint.ServedNode(
                        ClientAuthenticator.open(this, AUDIT),
                        node,
                        () -> new GrpcEndpoint.Space(0, 0, 0, 0, new GrpcEndpoint.Disk("", 0))),
                new GrpcEndpoint.Settings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        new GrpcEndpoint.NodeDirectory("scripted", name -> name),
                        2,
                        limits,
                        Optional.empty()));
    }
}
