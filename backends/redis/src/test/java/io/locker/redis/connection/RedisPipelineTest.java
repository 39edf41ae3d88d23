package io.locker.redis.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.redis.connection.BrokenConnectionException.DeliveryStatus;
import io.locker.redis.resp.RedisErrorReplyException;
import io.locker.redis.resp.RedisReply;
import io.locker.redis.resp.RedisRequest;
import io.locker.redis.resp.RespStream;
import io.locker.redis.resp.Utf8;
import io.locker.redis.support.SkippingTime;
import io.locker.redis.transport.TcpTransport;
import io.locker.redis.transport.Transport;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who does the I/O of a connection, how often, and what a failure says about a request. The test is the server. */
final class RedisPipelineTest {
    private static final RedisRequest PING = new RedisRequest("PING");
    private static final String ENCODED_PING = "*1\r\n$4\r\nPING\r\n";
    private static final String SLOW_THREAD = "slow follower";

    private final SkippingTime time = new SkippingTime();
    private final CompletableFuture<Boolean> stalled = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private CountingTransport transport;
    private RedisConnection wire;
    private Socket server;

    @BeforeEach
    void connect() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback)) {
            TcpTransport socket = TcpTransport.open();
            InetSocketAddress address = new InetSocketAddress(loopback, listener.getLocalPort());
            assertThat(socket.connect(address, Await.EVENTUALLY.toNanos())).isTrue();
            server = listener.accept();
            server.setSoTimeout((int) Await.EVENTUALLY.toMillis());
            server.setTcpNoDelay(true);
            transport = new CountingTransport(socket);
            wire = new RedisConnection(new RespStream(transport), new StallingTime());
        }
    }

    @AfterEach
    void close() throws IOException {
        resumed.complete(true);
        wire.close();
        server.close();
    }

    @Test
    void aLoneCallerWritesOnceAndReadsOnceOnItsOwnThread() throws Exception {
        FutureTask<Object> requests = new FutureTask<>(() -> {
            for (long request = 0; request < 100; request++) {
                assertThat(ask(PING)).isEqualTo(request);
            }
            return true;
        });
        Thread caller = start(requests);
        for (int request = 0; request < 100; request++) {
            expect(ENCODED_PING);
            reply(":" + request + "\r\n");
        }

        Await.get(requests);
        assertThat(transport.writes).hasValue(100);
        assertThat(transport.reads).hasValue(100);
        assertThat(transport.wakeUps).hasValue(0);
        assertThat(transport.threads).containsExactly(caller);
    }

    @Test
    void aCallerDoesNotWaitForAnEarlierReplyBeforeItSends() throws Exception {
        Future<Object> first = askAside(PING);
        expect(ENCODED_PING);
        Future<Object> second = askAside(PING);
        expect(ENCODED_PING);

        reply(":1\r\n");
        assertThat(Await.get(first)).isEqualTo(1L);
        // The second caller has become the leader.
        reply(":2\r\n");
        assertThat(Await.get(second)).isEqualTo(2L);
    }

    @Test
    void aReplyCostsTheSameHoweverManyCallersWait() throws Exception {
        int callers = 200;
        AtomicInteger checks = new AtomicInteger();
        List<Future<Object>> replies = new ArrayList<>();
        for (int caller = 0; caller < callers; caller++) {
            PendingRedisRequest call = new PendingRedisRequest(PING) {
                @Override
                boolean isDone() {
                    checks.incrementAndGet();
                    return super.isDone();
                }
            };
            FutureTask<Object> task = new FutureTask<>(() -> {
                wire.send(call);
                return String.valueOf(wire.await(call, time.nanos() + Await.EVENTUALLY.toNanos()));
            });
            start(task);
            replies.add(task);
            expect(ENCODED_PING);
        }
        checks.set(0);

        for (Future<Object> next : replies) {
            reply(":1\r\n");
            assertThat(Await.get(next)).isEqualTo("1");
        }

        assertThat(checks).hasValueLessThan(20 * callers);
    }

    @Test
    void queuedRequestsShareOneWrite() throws Exception {
        PendingRedisRequest queued = wire.send(PING);
        Future<Object> caller = askAside(PING);
        expect(ENCODED_PING + ENCODED_PING);
        reply(":1\r\n:2\r\n");

        assertThat(Await.get(caller)).isEqualTo(2L);
        assertThat(queued.reply()).isEqualTo(new RedisReply(1L));
        assertThat(transport.writes).hasValue(1);
    }

    @Test
    void requestsGatherUntilTheWokenFollowersHaveResumed() throws Exception {
        Future<Object> unusedLeader = wakeASlowFollower();

        wire.send(PING);
        wire.send(PING);
        assertThat(transport.wakeUps).hasValue(0);
        resumed.complete(true);

        expect(ENCODED_PING + ENCODED_PING);
        assertThat(transport.writes).hasValue(2);
    }

    @Test
    void aSlowFollowerDelaysOthersOnlyUntilTheNextReply() throws Exception {
        Future<Object> leader = wakeASlowFollower();
        Future<Object> gathered = askAside(PING);

        reply(":2\r\n");

        expect(ENCODED_PING);
        reply(":3\r\n");
        assertThat(Await.get(leader)).isEqualTo(2L);
        assertThat(Await.get(gathered)).isEqualTo(3L);
    }

    @Test
    void requestsNoLongerGatherOnceAFollowerHasResumed() throws Exception {
        Future<Object> unusedLeader = wakeASlowFollower();
        resumed.complete(true);

        for (int caller = 0; caller < 3; caller++) {
            Future<Object> _ = askAside(PING);
            expect(ENCODED_PING);
        }
    }

    /** Returns a leader that awaits the second reply, and has woken a follower that stalls until {@link #resumed}. */
    private Future<Object> wakeASlowFollower() throws IOException {
        PendingRedisRequest first = wire.send(PING);
        Future<Object> leader = askAside(PING);
        expect(ENCODED_PING + ENCODED_PING);
        long deadline = time.nanos() + Duration.ofDays(1).toNanos();
        new Thread(new FutureTask<>(() -> wire.await(first, deadline)), SLOW_THREAD).start();
        Await.until("the follower stalls", stalled::isDone);
        reply(":1\r\n");
        Await.until("the leader waits again", () -> first.isDone() && transport.hasWaitedSinceRead);
        return leader;
    }

    @Test
    void aRequestBehindAStuckWriteIsKnownNotToBeSent() throws Exception {
        Future<Object> stuck = askAside(new RedisRequest("SET", "key").add(new byte[32 << 20]));
        expect("*3\r\n");
        FutureTask<Object> behind = new FutureTask<>(() -> ask(PING));
        Thread follower = start(behind);
        Await.until("the caller waits", () -> LockSupport.getBlocker(follower) instanceof PendingRedisRequest);

        wire.close();

        assertFails(stuck, DeliveryStatus.CUT_OFF);
        assertFails(behind, DeliveryStatus.NOT_SENT);
    }

    @Test
    void aRequestAfterTheServersCloseIsKnownNotToBeSent() throws Exception {
        server.shutdownOutput();
        assertThat(transport.await(Await.EVENTUALLY.toNanos())).isTrue();

        assertFails(askAside(PING), DeliveryStatus.NOT_SENT);
        assertThat(server.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void halfAReplyLeavesTheOutcomeUnknown() throws Exception {
        Future<Object> caller = askAside(PING);
        expect(ENCODED_PING);
        reply("$10\r\nhalf");
        server.close();

        assertFails(caller, DeliveryStatus.CUT_OFF);
    }

    @Test
    void aReplyWithoutARequestIsNeverGivenToACaller() throws Exception {
        reply(":1\r\n");
        assertThat(transport.await(Await.EVENTUALLY.toNanos())).isTrue();

        assertFails(askAside(PING), DeliveryStatus.NOT_SENT);
    }

    @Test
    void anIdleConnectionIsPingedAndRetiredIfItStaysSilent() throws Exception {
        long timeout = Duration.ofMinutes(10).toNanos();
        time.skip(Duration.ofHours(1));
        wire.keepAlive(timeout);
        expect(ENCODED_PING);
        reply("+PONG\r\n");
        assertThat(transport.await(Await.EVENTUALLY.toNanos())).isTrue();

        time.skip(Duration.ofHours(1));
        wire.keepAlive(timeout);
        expect(ENCODED_PING);
        assertThat(wire.isBroken()).isFalse();

        time.skip(Duration.ofHours(1));
        wire.keepAlive(timeout);
        assertThat(wire.isBroken()).isTrue();
    }

    /** It could lack a carrier thread while other callers depend on it. */
    @Test
    void aVirtualThreadDoesNoIoOnASharedConnection() throws Exception {
        ExecutorService virtual = Executors.newVirtualThreadPerTaskExecutor();
        List<Future<Object>> callers = new ArrayList<>();
        for (int caller = 0; caller < 2; caller++) {
            callers.add(virtual.submit(() -> ask(PING)));
            expect(ENCODED_PING);
        }
        virtual.shutdownNow();
        reply(":1\r\n:2\r\n");

        assertThat(Await.get(callers.get(0))).isEqualTo(1L);
        assertThat(Await.get(callers.get(1))).isEqualTo(2L);
        assertThat(transport.threads).extracting(Thread::getName).containsOnly("locker-redis-io");
        wire.close();
        Await.until("the thread ends", () -> transport.threads.stream().noneMatch(Thread::isAlive));
    }

    private Object ask(RedisRequest request) throws BrokenConnectionException, RedisErrorReplyException {
        long deadline = TimeSource.system().nanos() + Duration.ofDays(1).toNanos();
        return new RedisReply(wire.ask(request, deadline)).number();
    }

    private Future<Object> askAside(RedisRequest request) {
        FutureTask<Object> call = new FutureTask<>(() -> ask(request));
        start(call);
        return call;
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task);
        thread.start();
        return thread;
    }

    private void expect(String bytes) throws IOException {
        assertThat(Utf8.text(server.getInputStream().readNBytes(bytes.length())))
                .isEqualTo(bytes);
    }

    private void reply(String bytes) throws IOException {
        server.getOutputStream().write(Utf8.bytes(bytes));
    }

    private static void assertFails(Future<Object> caller, DeliveryStatus status) {
        assertThat(caller)
                .failsWithin(Await.EVENTUALLY)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        BrokenConnectionException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(status));
    }

    /** Stops one thread when it reads the clock, as if it had lost its processor. */
    private final class StallingTime implements TimeSource {
        @Override
        public long nanos() {
            if (Thread.currentThread().getName().equals(SLOW_THREAD)) {
                stalled.complete(true);
                resumed.join();
                // That wait may have used up the leader's wake-up.
                LockSupport.unpark(Thread.currentThread());
            }
            return time.nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            return time.at(atNanos, task);
        }
    }

    /** Counts the calls that reach the socket, and records their threads. */
    private static final class CountingTransport implements Transport {
        private final Transport socket;
        private final AtomicInteger writes = new AtomicInteger();
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicInteger wakeUps = new AtomicInteger();
        private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
        private volatile boolean hasWaitedSinceRead;

        CountingTransport(Transport socket) {
            this.socket = socket;
        }

        @Override
        public boolean write(ByteBuffer source) throws IOException {
            threads.add(Thread.currentThread());
            writes.addAndGet(source.hasRemaining() ? 1 : 0);
            return socket.write(source);
        }

        @Override
        public boolean read(ByteBuffer target) throws IOException {
            threads.add(Thread.currentThread());
            reads.incrementAndGet();
            hasWaitedSinceRead = false;
            return socket.read(target);
        }

        @Override
        public boolean await(long nanos) throws IOException {
            hasWaitedSinceRead = true;
            return socket.await(nanos);
        }

        @Override
        public void wakeUp() {
            wakeUps.incrementAndGet();
            socket.wakeUp();
        }

        @Override
        public void close() {
            socket.close();
        }
    }
}
