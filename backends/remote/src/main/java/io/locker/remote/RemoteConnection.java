package io.locker.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.MetadataUtils;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LimitReachedException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.service.ServiceMessage;
import io.locker.spi.HostPort;
import io.locker.spi.TimeSource;
import io.locker.wire.FrameQueue;
import io.locker.wire.GrpcMetadataKeys;
import io.locker.wire.ServiceCallCodec;
import io.locker.wire.ServiceMessageCodec;
import io.locker.wire.proto.LocksGrpc;
import io.locker.wire.proto.Proto;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC stream to one node, with its channel.
 *
 * <p>Callers queue their calls, and the I/O thread sends all queued calls in one message. Calls from several threads
 * therefore share a frame, a log entry and a response. The listener is called only by the I/O thread, and never while
 * the lock of the send queue is held.
 */
final class RemoteConnection implements ServiceConnection, ClientResponseObserver<Proto.Calls, Proto.Words> {
    /** Far more than a client queues at once while it is connected. */
    private static final long MOST_BYTES = 64L << 20;

    /** The allowance for a frame's overhead around a single call. */
    private static final int FRAME_SLACK = 64;

    private final ConnectionContext context;
    private final HostPort node;
    private final ManagedChannel channel;
    private final CompletableFuture<Proto.Welcome> welcome = new CompletableFuture<>();
    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final FrameQueue<Proto.Call, Proto.Calls> outgoing = FrameQueue.ofClient();

    private final Object listenerMutex = new Object();
    private volatile @Nullable ServiceListener listener;
    private volatile boolean closed;
    private volatile @Nullable BackendUnavailableException over;
    private volatile long heardAt;
    private @Nullable ClientCallStreamObserver<Proto.Calls> stream;

    @GuardedBy("mutex")
    private boolean flushScheduled;

    @GuardedBy("mutex")
    private boolean ended;

    @GuardedBy("listenerMutex")
    private boolean toldEnd;

    @GuardedBy("mutex")
    private TimeSource.@Nullable Timer timer;

    @GuardedBy("mutex")
    private long checkedAt;

    @GuardedBy("mutex")
    private long askedAt;

    private volatile int maxFrame = Integer.MAX_VALUE;

    /** The parts of the backend that a connection uses. */
    record ConnectionContext(
            RemoteChannelFactory network, TimeSource time, KeepAliveTimeouts keepAlive, AccessToken token) {}

    RemoteConnection(ConnectionContext context, HostPort node, ManagedChannel channel) {
        this.context = context;
        this.node = node;
        this.channel = channel;
    }

    HostPort node() {
        return node;
    }

    /**
     * Opens the stream. The result completes with the node's welcome message, or fails with gRPC's error.
     *
     * @param maxWait how long the node may delay its response while it knows no leader
     */
    CompletableFuture<Proto.Welcome> open(Duration maxWait) {
        Metadata headers = new Metadata();
        headers.put(GrpcMetadataKeys.PATIENCE, Long.toString(maxWait.toMillis()));
        String token = context.token().text();
        if (token != null) {
            headers.put(GrpcMetadataKeys.AUTHORIZATION, "Bearer " + token);
        }
        LocksGrpc.newStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .session(this);
        return welcome;
    }

    /** Sets the listener, and starts the keep-alive checks. */
    void listen(ServiceListener hearing) {
        listener = hearing;
        watch();
        if (over != null) {
            context.network().later(this::tellEnd);
        }
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Proto.Calls> opened) {
        stream = opened;
        opened.setOnReadyHandler(this::flush);
    }

    @Override
    public void send(List<ServiceCall> calls) {
        List<Proto.Call> written = new ArrayList<>(calls.size());
        List<ServiceMessage> tooLarge = new ArrayList<>();
        for (ServiceCall call : calls) {
            context.keepAlive().learnLease(call);
            Proto.Call one = ServiceCallCodec.write(call);
            if (one.getSerializedSize() > maxFrame - FRAME_SLACK) {
                tooLarge.add(new ServiceMessage.Failed(
                        call.id(),
                        new LimitReachedException("The request is larger than the server accepts. bytes="
                                + one.getSerializedSize() + " limit=" + maxFrame)));
            } else {
                written.add(one);
            }
        }
        if (!tooLarge.isEmpty()) {
            context.network().later(() -> tell(tooLarge));
        }
        enqueue(written);
    }

    private void enqueue(List<Proto.Call> written) {
        boolean first;
        boolean tooMuch;
        synchronized (mutex) {
            if (ended) {
                return;
            }
            outgoing.add(written);
            first = !flushScheduled;
            flushScheduled = true;
            tooMuch = outgoing.bytes() > MOST_BYTES;
        }
        if (tooMuch) {
            end(new BackendUnavailableException(
                    "The Locker server is not reading this client's requests. address=" + node + " limit=" + MOST_BYTES,
                    null));
        } else if (first) {
            context.network().later(this::flush);
        }
    }

    private void flush() {
        synchronized (mutex) {
            flushScheduled = false;
            flushGuarded();
        }
    }

    @GuardedBy("mutex")
    private void flushGuarded() {
        ClientCallStreamObserver<Proto.Calls> open = stream;
        while (!ended && open != null && open.isReady()) {
            Proto.Calls next = outgoing.next();
            if (next == null) {
                return;
            }
            open.onNext(next);
        }
    }

    @Override
    public void onNext(Proto.Words frame) {
        heardAt = context.time().nanos();
        List<ServiceMessage> messages = new ArrayList<>(frame.getWordsCount());
        try {
            for (Proto.Word message : frame.getWordsList()) {
                ServiceMessage read = ServiceMessageCodec.read(message);
                if (read != null) {
                    messages.add(read);
                } else if (message.hasWelcome()) {
                    welcomed(message.getWelcome());
                }
            }
        } catch (IllegalArgumentException e) {
            end(new BackendUnavailableException(
                    "The Locker server sent a message that this version does not understand. address=" + node
                            + " detail=" + e.getMessage(),
                    e));
            return;
        }
        tell(messages);
    }

    private void welcomed(Proto.Welcome said) {
        if (said.getMaxFrameBytes() > 0) {
            maxFrame = said.getMaxFrameBytes();
        }
        welcome.complete(said);
    }

    private void tell(List<ServiceMessage> messages) {
        synchronized (listenerMutex) {
            ServiceListener hearing = listener;
            if (hearing != null && !closed && !toldEnd && !messages.isEmpty()) {
                hearing.heard(messages);
            }
        }
    }

    @Override
    public void onError(Throwable why) {
        boolean opening = welcome.completeExceptionally(why);
        end(opening ? RemoteErrors.unreachable(node, why) : RemoteErrors.ended(node, why));
    }

    @Override
    public void onCompleted() {
        BackendUnavailableException why = RemoteErrors.ended(node, null);
        welcome.completeExceptionally(why);
        end(why);
    }

    /** Ends the connection, and reports the cause to the listener. */
    void end(BackendUnavailableException why) {
        if (stopStream()) {
            over = why;
            context.network().later(this::tellEnd);
        }
    }

    private void tellEnd() {
        synchronized (listenerMutex) {
            ServiceListener hearing = listener;
            BackendUnavailableException why = over;
            if (hearing != null && why != null && !closed && !toldEnd) {
                toldEnd = true;
                hearing.ended(why);
            }
        }
    }

    /** Stops the stream; returns false if it was already stopped. */
    private boolean stopStream() {
        synchronized (mutex) {
            if (ended) {
                return false;
            }
            ended = true;
            outgoing.clear();
            if (timer != null) {
                timer.cancel();
            }
        }
        channel.shutdownNow();
        return true;
    }

    boolean isOver() {
        return over != null || closed;
    }

    @Override
    public void close() {
        closed = true;
        flush();
        stopStream();
        // Wait for a listener call that is in progress.
        synchronized (listenerMutex) {
            toldEnd = true;
        }
    }

    private void watch() {
        heardAt = context.time().nanos();
        synchronized (mutex) {
            checkedAt = heardAt;
            askedAt = heardAt;
            scheduleCheck();
        }
    }

    @GuardedBy("mutex")
    private void scheduleCheck() {
        if (!ended) {
            timer = context.time()
                    .at(
                            context.time().nanos() + context.keepAlive().step(),
                            () -> context.network().later(this::check));
        }
    }

    /** Pings a silent node, and ends the connection if a timely ping got no response. */
    private void check() {
        long now = context.time().nanos();
        long step = context.keepAlive().step();
        boolean dead;
        synchronized (mutex) {
            // If this process was paused, the silence is not the node's fault, so restart the count.
            if (now - checkedAt > 3 * step) {
                heardAt = now;
            }
            checkedAt = now;
            long silence = now - heardAt;
            dead = silence >= context.keepAlive().limit() && askedAt - heardAt > 0;
            if (!dead && silence >= context.keepAlive().askAfter() && askedAt - heardAt <= 0) {
                askedAt = now;
                outgoing.probe(now == 0 ? 1 : now);
                flushGuarded();
            }
            scheduleCheck();
        }
        if (dead) {
            end(new BackendUnavailableException(
                    "The Locker server is not responding. address=" + node + " silentFor=" + (now - heardAt) / 1_000_000
                            + "ms",
                    null));
        }
    }
}
