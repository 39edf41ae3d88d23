package io.locker.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.OutcomeUnknownException;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which writes share a request, and the result of each. The write "first" hangs until the test releases it. */
final class GroupCommitTest implements GroupCommit.Sender<GroupCommitTest.Write, String> {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final long START = new VirtualTime().nanos();
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);
    private static final int ROUNDS = 200;
    private static final int LARGEST_SIZE = 100;

    record Write(String name, boolean flush, long deadline) implements GroupCommit.Write {
        Write(String name, Duration timeout) {
            this(name, true, START + timeout.toNanos());
        }

        @Override
        public Set<String> keys() {
            return Set.of(name);
        }

        @Override
        public int size() {
            return name.equals("large") ? LARGEST_SIZE : 1;
        }
    }

    private final VirtualTime time = new VirtualTime();
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> firstMayEnd = new CompletableFuture<>();
    private final CompletableFuture<Boolean> batchMayEnd = new CompletableFuture<>();
    private final Semaphore heldMayEnd = new Semaphore(0);
    private GroupCommit<Write, String> batches = withLongestWait(NEVER);
    private ThreadFactory threadFactory = Thread::new;
    private Runnable duringBatch = () -> {};

    private GroupCommit<Write, String> withLongestWait(Duration longestWait) {
        return new GroupCommit<>(this, new GroupCommit.Limits(1, 64, LARGEST_SIZE, longestWait), time);
    }

    @AfterEach
    void endRequests() {
        firstMayEnd.complete(true);
        batchMayEnd.complete(true);
    }

    @Override
    public String sendAlone(Write write) {
        sent.add(write.name());
        if (write.name().equals("first")) {
            firstMayEnd.join();
        } else if (write.name().startsWith("held")) {
            heldMayEnd.acquireUninterruptibly();
        }
        return write.name();
    }

    @Override
    public Map<Integer, String> sendBatch(List<Write> writes) {
        List<String> names = writes.stream().map(Write::name).toList();
        sent.add(String.join("+", names));
        duringBatch.run();
        return names.stream()
                .filter(name -> !name.equals("blocked"))
                .collect(Collectors.toMap(names::indexOf, name -> name));
    }

    @Override
    public long roundTripNanos() {
        return ROUND_TRIP.toNanos();
    }

    /** The result ends with an exclamation mark if an interrupt is pending. */
    private Future<String> launch(Write write) {
        FutureTask<String> call = new FutureTask<>(() -> batches.submit(write) + (Thread.interrupted() ? "!" : ""));
        Thread thread = threadFactory.newThread(call);
        threads.add(thread);
        thread.start();
        return call;
    }

    private Future<String> start(Write write) {
        Future<String> call = launch(write);
        Thread thread = threads.get(threads.size() - 1);
        Await.until(
                "the write queues or is sent",
                () -> thread.getState() == Thread.State.TIMED_WAITING || sent.contains(write.name()));
        return call;
    }

    private List<Future<String>> queued(Stream<Write> writes) throws Exception {
        Future<String> first = start(new Write("first", NEVER));
        List<Future<String>> calls = writes.map(this::start).toList();
        firstMayEnd.complete(true);
        Await.get(first);
        return calls;
    }

    private List<Future<String>> queued(String... names) throws Exception {
        return queued(Stream.of(names).map(name -> new Write(name, NEVER)));
    }

    private void allSucceed(String... names) throws Exception {
        List<Future<String>> calls = queued(names);
        for (int i = 0; i < names.length; i++) {
            assertThat(Await.get(calls.get(i))).isEqualTo(names[i]);
        }
    }

    @Test
    void writesThatQueueShareARequestButNoKeyIsInItTwice() throws Exception {
        allSucceed("a", "b", "a", "c", "b");

        assertThat(sent).containsExactly("first", "a+b+c", "a+b");
    }

    @Test
    void aWriteThatWouldMakeTheBatchTooLargeIsSentLater() throws Exception {
        allSucceed("a", "large", "b");

        assertThat(sent).containsExactly("first", "a+b", "large");
    }

    @Test
    void aWriteSkippedByItsBatchIsSentAgainAlone() throws Exception {
        allSucceed("blocked", "a");

        assertThat(sent).containsExactly("first", "blocked+a", "blocked");
    }

    @Test
    void allAreSentAloneAfterAFailureThatChangedNothing() throws Exception {
        duringBatch = () -> {
            throw new BackendUnavailableException("Planted.", null);
        };

        allSucceed("a", "b");

        assertThat(sent).containsExactlyInAnyOrder("first", "a+b", "a", "b");
    }

    @Test
    void anUnknownOutcomeIsReportedToAllAndNothingIsResent() throws Exception {
        duringBatch = () -> {
            throw new OutcomeUnknownException("Planted.", null);
        };

        for (Future<String> call : queued("a", "b")) {
            assertThatThrownBy(() -> Await.get(call)).hasCauseInstanceOf(OutcomeUnknownException.class);
        }
        assertThat(sent).containsExactly("first", "a+b");
    }

    @Test
    void aFailureOfTheSendingThreadLeavesNoCallerWaiting() throws Exception {
        duringBatch = () -> {
            throw new IllegalStateException("Planted.");
        };

        Future<String> other = queued("a", "b").get(1);

        assertThatThrownBy(() -> Await.get(other)).hasCauseInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void aCallerNearItsDeadlineDoesNotBatchOtherWrites() throws Exception {
        Write late = new Write("late", NEVER.dividedBy(3));

        Await.get(queued(Stream.of(late, new Write("a", NEVER), new Write("b", NEVER)))
                .get(2));

        assertThat(sent).containsExactly("first", "late", "a+b");
    }

    @Test
    void aWriteWhoseTimeIsUpIsNotSentAgain() throws Exception {
        duringBatch = () -> {
            time.advance(NEVER);
            throw new BackendUnavailableException("Planted.", null);
        };

        List<Future<String>> calls = queued(Stream.of(new Write("a", NEVER), new Write("b", NEVER.plusMinutes(30))));

        assertThatThrownBy(() -> Await.get(calls.get(0))).hasCauseInstanceOf(BackendUnavailableException.class);
        assertThat(Await.get(calls.get(1))).isEqualTo("b");
        assertThat(sent).containsExactly("first", "a+b", "b");
    }

    @Test
    void aCallerStopsWaitingForABatchThatOutlastsItsDeadline() throws Exception {
        duringBatch = batchMayEnd::join;
        List<Future<String>> calls = queued("a", "b");
        Await.until("the batch is sent", () -> sent.contains("a+b"));

        time.advance(NEVER.plusSeconds(1));
        threads.get(2).interrupt(); // makes the thread read the clock again

        assertThatThrownBy(() -> Await.get(calls.get(1))).hasCauseInstanceOf(OutcomeUnknownException.class);
        batchMayEnd.complete(true);
        assertThat(Await.get(calls.get(0))).isEqualTo("a");
        assertThat(Await.get(start(new Write("next", NEVER.multipliedBy(3))))).isEqualTo("next");
    }

    @Test
    void anInterruptOfEitherCallerStaysPendingAndEndsNoCall() throws Exception {
        duringBatch = batchMayEnd::join;
        List<Future<String>> calls = queued("a", "b", "c");
        Await.until("the batch is sent", () -> sent.contains("a+b+c"));

        threads.get(1).interrupt();
        threads.get(2).interrupt();
        batchMayEnd.complete(true);

        assertThat(List.of(Await.get(calls.get(0)), Await.get(calls.get(1)), Await.get(calls.get(2))))
                .containsExactly("a!", "b!", "c");
    }

    @Test
    void interruptingAVirtualSenderDoesNotCloseTheBatchsSocket() throws Exception {
        useVirtualThreads();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(listener.getInetAddress(), listener.getLocalPort());
                Socket server = listener.accept()) {
            duringBatch = () -> awaitResponse(client);
            List<Future<String>> calls = queued("a", "b");
            Thread sender = threads.get(1);
            Await.until("the sender waits", () -> sent.contains("a+b") && sender.getState() == Thread.State.WAITING);

            sender.interrupt();
            server.getOutputStream().write(1);

            assertThat(List.of(Await.get(calls.get(0)), Await.get(calls.get(1))))
                    .containsExactly("a!", "b");
        }
    }

    private void useVirtualThreads() {
        threadFactory = Thread.ofVirtual().factory();
    }

    @Test
    void theBatchesOfManyVirtualThreadsShareEightPlatformThreads() throws Exception {
        useVirtualThreads();
        Set<Thread> sending = ConcurrentHashMap.newKeySet();
        duringBatch = () -> {
            sending.add(Thread.currentThread());
            batchMayEnd.join();
        };
        List<Future<String>> calls = new ArrayList<>(List.of(start(new Write("first", NEVER))));
        IntStream.range(0, 20 * 64).forEach(i -> calls.add(launch(new Write("lock-" + i, NEVER))));
        Await.until("all callers wait", () -> threads.stream().noneMatch(t -> t.getState() == Thread.State.RUNNABLE));

        endRequests();
        for (Future<String> call : calls) {
            Await.get(call);
        }

        assertThat(sending).hasSizeBetween(1, 8);
    }

    @Test
    void batchesOverlapUpToTheParallelism() throws Exception {
        List<Future<String>> calls = behindAHangingBatch(ROUND_TRIP);
        Await.until("a second batch is sent", () -> sent.contains("c+d"));

        Stream.of("e", "f", "g", "h", "i").forEach(name -> calls.add(start(new Write(name, NEVER))));

        assertThat(sent).endsWith("a+b", "c+d");
        endRequests();
        Await.until("all are served", () -> calls.stream().allMatch(Future::isDone));
    }

    @Test
    void batchesThatTakeSeveralRoundTripsDoNotOverlap() throws Exception {
        List<Future<String>> calls = behindAHangingBatch(ROUND_TRIP.multipliedBy(3));
        calls.add(start(new Write("e", NEVER)));

        endRequests();

        Await.until("all are served", () -> calls.stream().allMatch(Future::isDone));
        assertThat(sent).endsWith("a+b", "c+d+e");
    }

    /** With a parallelism of two, lets one batch take the given time. Then "a+b" hangs, and "c" and "d" follow it. */
    private List<Future<String>> behindAHangingBatch(Duration batchTime) throws Exception {
        batches = new GroupCommit<>(this, new GroupCommit.Limits(2, 64, LARGEST_SIZE, NEVER), time);
        duringBatch = () -> time.advance(batchTime);
        for (Future<String> call : inOneBatch("x", "y")) {
            Await.get(call);
        }
        duringBatch = batchMayEnd::join;
        List<Future<String>> calls = new ArrayList<>(inOneBatch("a", "b"));
        Stream.of("c", "d").forEach(name -> calls.add(start(new Write(name, NEVER))));
        return calls;
    }

    private List<Future<String>> inOneBatch(String one, String other) throws Exception {
        List<Future<String>> calls = Stream.of("held " + one, "held " + other, one, other)
                .map(name -> start(new Write(name, NEVER)))
                .toList();
        heldMayEnd.release(2);
        Await.get(calls.get(0));
        Await.get(calls.get(1));
        Await.until("the batch is sent", () -> sent.contains(one + "+" + other));
        return calls;
    }

    private static void awaitResponse(Socket socket) {
        try {
            assertThat(socket.getInputStream().read()).isOne();
        } catch (IOException e) {
            throw new OutcomeUnknownException("The socket failed.", e);
        }
    }

    @Test
    void manyCallersThatWriteRepeatedlyAreAllServed() throws Exception {
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            List<Future<?>> callers = IntStream.range(0, 16)
                    .<Future<?>>mapToObj(caller -> pool.submit(() -> writeOften("lock-" + caller % 12)))
                    .toList();
            for (Future<?> caller : callers) {
                Await.get(caller);
            }
        } finally {
            pool.shutdownNow();
        }

        assertThat(String.join("+", sent).split("\\+", -1)).hasSize(16 * ROUNDS);
    }

    /** The queue has no timeout here, so a lost signal would block this forever. */
    private void writeOften(String name) {
        for (int round = 0; round < ROUNDS; round++) {
            Write write = new Write(name, round % 2 == 0, START + NEVER.toNanos());
            assertThat(batches.submit(write)).isEqualTo(name);
        }
    }

    @Test
    void aWriteThatHangsDoesNotHoldUpTheQueue() throws Exception {
        batches = withLongestWait(Duration.ofMillis(1));
        Future<String> first = start(new Write("first", NEVER));

        assertThat(Await.get(start(new Write("a", NEVER)))).isEqualTo("a");
        assertThat(first).isNotDone();
    }
}
