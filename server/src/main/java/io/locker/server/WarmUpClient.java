package io.locker.server;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.locker.api.LockName;
import io.locker.service.ServiceCall;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.wire.ServiceCallCodec;
import io.locker.wire.proto.LocksGrpc;
import io.locker.wire.proto.Proto;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of a warm-up, on the thread of its connection. Each round takes a lock and releases it. Some
 * rounds also have a heartbeat and a second claim, which gets the lock by a hand-over.
 */
final class WarmUpClient implements ClientResponseObserver<Proto.Calls, Proto.Words>, AutoCloseable {
    private static final String SESSION = "warm-up";
    private static final ClaimOrigin ORIGIN = new ClaimOrigin(SESSION, "", SESSION);
    private static final int CONTENDED_EVERY = 8;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("locker-warm-up", true), NioIoHandler.newFactory());
    private final ManagedChannel channel;
    private final int rounds;
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final AtomicInteger grants = new AtomicInteger();
    private final List<ClaimId> claims = new ArrayList<>();
    private @Nullable ClientCallStreamObserver<Proto.Calls> stream;
    private int round;
    private long calls;
    private long answers;
    private long requests;
    /** The latest release that the server has accepted, which counts as its response. */
    private long accepted;

    WarmUpClient(InetSocketAddress address, int rounds) {
        this.rounds = rounds;
        channel = NettyChannelBuilder.forAddress(address)
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .disableRetry()
                .usePlaintext()
                .build();
    }

    /** Completes after the last round, or with the reason why the stream has ended. */
    CompletableFuture<Void> start() {
        var unused = LocksGrpc.newStub(channel).session(this);
        return done;
    }

    /** Returns how many claims were granted so far. */
    int grants() {
        return grants.get();
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Proto.Calls> opened) {
        stream = opened;
    }

    @Override
    public void onNext(Proto.Words frame) {
        for (Proto.Word message : frame.getWordsList()) {
            if (message.hasReleaseAccepted()) {
                accepted = message.getReleaseAccepted().getId();
                answers++;
            } else if ((message.hasReplied() && message.getReplied().getId() != accepted) || message.hasFailed()) {
                answers++;
            }
            if (message.getReplied().hasLock() || message.getHappened().hasLock()) {
                grants.incrementAndGet();
            }
        }
        if (answers < calls) {
            return;
        }
        if (calls == 0) {
            send(List.of(new Command.OpenSession(SESSION, SESSION, TimeUnit.HOURS.toMicros(1))));
        } else if (!claims.isEmpty()) {
            send(List.of(new Command.Release(request(requests), claims.remove(0), 0)));
        } else if (round < rounds) {
            send(nextRound());
        } else {
            done.complete(null);
        }
    }

    private List<Command> nextRound() {
        round++;
        LockName name = new LockName("warm-up/" + round);
        long answered = requests;
        Command first = acquire(request(answered), name, ORIGIN);
        return round % CONTENDED_EVERY == 0
                ? List.of(first, acquire(request(answered), name, ClaimOrigin.NONE), new Command.Heartbeat(SESSION))
                : List.of(first);
    }

    private Command acquire(RequestId request, LockName name, ClaimOrigin origin) {
        ClaimId id = new ClaimId(SESSION, request.number());
        claims.add(id);
        return new Command.Acquire(request, name, Claim.of(id, Demand.exclusive(), origin), true);
    }

    private RequestId request(long answered) {
        requests++;
        return new RequestId(SESSION, requests, answered);
    }

    private void send(List<Command> commands) {
        Proto.Calls.Builder frame = Proto.Calls.newBuilder();
        for (Command command : commands) {
            calls++;
            frame.addCalls(ServiceCallCodec.write(new ServiceCall.ExecuteCommand(calls, command, true)));
        }
        Objects.requireNonNull(stream).onNext(frame.build());
    }

    @Override
    public void onError(Throwable why) {
        done.completeExceptionally(why);
    }

    @Override
    public void onCompleted() {
        done.complete(null);
    }

    @Override
    public void close() {
        try {
            boolean unused = channel.shutdownNow().awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
