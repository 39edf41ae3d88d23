package io.locker.server.http;

import io.locker.api.LockName;
import io.locker.server.engine.ClientConnection;
import io.locker.server.engine.ConnectionAcceptor;
import io.locker.service.ServiceCall;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.Reply;
import io.locker.testkit.Await;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** A connection to a node, with its event loop. A test can delay the requests for a session's state. */
@SuppressWarnings("FutureReturnValueIgnored") // the caller of a delayed request receives its outcome
final class DelayableEngineConnection implements AutoCloseable {
    private static final Duration LEASE = Duration.ofHours(1);

    private final EventLoopGroup network =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("node-line", true), NioIoHandler.newFactory());
    private final EventLoop loop = network.next();
    private final EngineConnection connection = new EngineConnection(Duration.ofSeconds(20), over -> {});
    private volatile CompletableFuture<Void> heldUp = new CompletableFuture<>();
    private volatile CompletableFuture<Void> road = CompletableFuture.completedFuture(null);

    DelayableEngineConnection(ConnectionAcceptor node) {
        connection.open(sink -> new DelayingConnection(node.connect(sink)));
    }

    /** Forwards calls, but delays requests for a session's state. */
    private final class DelayingConnection implements ClientConnection {
        private final ClientConnection on;

        DelayingConnection(ClientConnection on) {
            this.on = on;
        }

        @Override
        public void send(List<ServiceCall> calls) {
            CompletableFuture<Void> open = road;
            if (calls.stream().anyMatch(ServiceCall.ResumeSession.class::isInstance) && !open.isDone()) {
                open.thenRun(() -> on.send(calls));
                heldUp.complete(null);
            } else {
                on.send(calls);
            }
        }

        @Override
        public void close() {
            on.close();
        }
    }

    EngineConnection connection() {
        return connection;
    }

    EventLoop loop() {
        return loop;
    }

    /** Runs a task on the connection's thread. */
    <T> T there(Callable<T> what) throws ExecutionException {
        return Await.get(loop.submit(what));
    }

    /** Starts delaying requests for a session's state. */
    void holdUp() {
        heldUp = new CompletableFuture<>();
        road = new CompletableFuture<>();
    }

    void awaitHeldUp() throws ExecutionException {
        Await.get(heldUp);
    }

    /** Delivers the delayed requests. */
    void letGo() {
        road.complete(null);
    }

    Reply open(String session) throws ExecutionException {
        return carry(new Command.OpenSession(session, "test", LEASE.toMillis() * 1_000));
    }

    Reply acquire(String session, LockName name) throws ExecutionException {
        Claim claim = Claim.of(new ClaimId(session, 1), Demand.exclusive(), ClaimOrigin.NONE);
        return carry(new Command.Acquire(new RequestId(session, 1, 0), name, claim, true));
    }

    Reply withdraw(String session) throws ExecutionException {
        return carry(new Command.Withdraw(new RequestId(session, 2, 0), new ClaimId(session, 1)));
    }

    void end(String session) throws ExecutionException {
        carry(new Command.CloseSession(session));
    }

    private Reply carry(Command command) throws ExecutionException {
        return Await.get(connection.reply(loop, command));
    }

    @Override
    public void close() {
        connection.close();
        network.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
