package io.locker.merging;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.api.Loss;
import io.locker.api.WorkerOptions;
import io.locker.merging.WorkClaimSender.ClaimOutcome;
import io.locker.merging.WorkClaimSender.Turn;
import io.locker.merging.WorkClaimSender.WorkClaim;
import io.locker.spi.TimeSource;
import io.locker.statemachine.ClaimId;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One lock with a queue, for several clients of one test: grants in order, and loses what the test says. */
final class FakeLock {
    static final LockName NAME = new LockName("stock/42");

    private final Deque<FakeClaim> queue = new ArrayDeque<>();
    private final AtomicLong tokens = new AtomicLong();
    /** What was claimed with, in order. */
    final List<String> works = new CopyOnWriteArrayList<>();
    /** Whether each claim was announced to the holder. */
    final List<Boolean> announcements = new CopyOnWriteArrayList<>();
    /** What the next claims fail with, each once. */
    final Deque<RuntimeException> failures = new ArrayDeque<>();

    /** Results reach the lock only once this is complete. */
    volatile CompletableFuture<Boolean> resultsMayArrive = CompletableFuture.completedFuture(true);

    /** Completes when a holder has sent results for the case that no others wait. */
    final CompletableFuture<Boolean> conditionalSettleBegun = new CompletableFuture<>();

    /** For how many claims each request of a holder had results. */
    final List<Integer> settles = new CopyOnWriteArrayList<>();

    /** The threads that asked who is at the lock. */
    final List<Thread> inspectors = new CopyOnWriteArrayList<>();

    private @Nullable FakeClaim holder;

    MergePointRegistry client(String name) {
        return client(name, TimeSource.system());
    }

    MergePointRegistry client(String name, TimeSource time) {
        return new MergePointRegistry(new FakeClient(name, time), name);
    }

    FakeClient claims(String name) {
        return new FakeClient(name, TimeSource.system());
    }

    /** Takes the lock from whoever has it; who waits is granted next. */
    synchronized void loseHold() {
        if (holder != null) {
            holder.isValid = false;
            holder = null;
        }
        grantNext();
    }

    /** Ends the first claim that waits, as when its session ends. */
    synchronized void dropWaiter(LockException why) {
        queue.remove().outcome.complete(new ClaimOutcome.Failed(why, true));
    }

    /** Waits until so many claims stand in the queue, or until the timeout of the test interrupts. */
    void awaitWaiters(int count) throws InterruptedException {
        while (waiting() != count) {
            LockSupport.parkNanos(1_000_000);
            if (Thread.interrupted()) {
                throw new InterruptedException("The queue has another length. awaited=" + count);
            }
        }
    }

    private synchronized int waiting() {
        return queue.size();
    }

    private synchronized void grantNext() {
        if (holder == null && !queue.isEmpty()) {
            FakeClaim next = queue.remove();
            holder = next;
            next.token = tokens.addAndGet(FencingToken.STEP);
            next.outcome.completeAsync(() -> new ClaimOutcome.Granted(next));
        }
    }

    private final class FakeClaim implements WorkClaim, Turn {
        private final ClaimId id;
        private final String work;
        private final CompletableFuture<ClaimOutcome> outcome = new CompletableFuture<>();
        private volatile boolean isValid = true;
        private volatile long token;

        FakeClaim(ClaimId id, String work) {
            this.id = id;
            this.work = work;
        }

        @Override
        public CompletableFuture<?> queued() {
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public CompletableFuture<ClaimOutcome> outcome() {
            return outcome;
        }

        @Override
        public void withdraw() {
            synchronized (FakeLock.this) {
                if (queue.remove(this)) {
                    outcome.complete(new ClaimOutcome.Failed(new IllegalStateException("withdrawn"), true));
                }
            }
        }

        @Override
        public LockInfo seen() {
            inspectors.add(Thread.currentThread());
            return new LockInfo(NAME, 0, List.of(), List.of(), Optional.empty(), false, false);
        }

        @Override
        public Hold hold() {
            return (Hold) Proxy.newProxyInstance(
                    Hold.class.getClassLoader(),
                    new Class<?>[] {Hold.class},
                    (self, method, arguments) -> switch (method.getName()) {
                        case "isValid" -> isValid;
                        case "check" -> null;
                        case "token" -> new FencingToken(token);
                        case "lost" -> new CompletableFuture<Loss>();
                        default -> throw new UnsupportedOperationException(method.getName());
                    });
        }

        @Override
        public Map<String, String> waiting() {
            synchronized (FakeLock.this) {
                Map<String, String> waiting = new LinkedHashMap<>();
                queue.forEach(claim -> waiting.put(claim.id.toString(), claim.work));
                return waiting;
            }
        }

        @Override
        public boolean asksForWaitingWork() {
            return false;
        }

        @Override
        public boolean settleUnlessOthersWait(Map<String, String> results) {
            conditionalSettleBegun.complete(true);
            resultsMayArrive.join();
            synchronized (FakeLock.this) {
                boolean knowsAll = results.keySet().containsAll(waiting().keySet());
                settle(knowsAll ? results : Map.of());
                return knowsAll;
            }
        }

        @Override
        public void settle(Map<String, String> results) {
            settles.add(results.size());
            resultsMayArrive.join();
            synchronized (FakeLock.this) {
                if (holder != this) {
                    throw new LockLostException(
                            new Loss(Loss.Reason.EXPIRED, NAME, new FencingToken(token), ""), null, null);
                }
                for (FakeClaim claim : new ArrayList<>(queue)) {
                    String result = results.get(claim.id.toString());
                    if (result != null && queue.remove(claim)) {
                        claim.outcome.complete(new ClaimOutcome.Settled(result));
                    }
                }
            }
        }

        @Override
        public CompletableFuture<?> release() {
            synchronized (FakeLock.this) {
                isValid = false;
                if (holder == this) {
                    holder = null;
                    grantNext();
                }
                return CompletableFuture.completedFuture(true);
            }
        }
    }

    /** One client of the lock. */
    final class FakeClient implements WorkClaimSender {
        private final String session;
        private final TimeSource time;
        private final AtomicLong numbers = new AtomicLong();
        volatile boolean closed;

        FakeClient(String session, TimeSource time) {
            this.session = session;
            this.time = time;
        }

        @Override
        public WorkClaim claim(LockName name, String work, String purpose, boolean announced) {
            synchronized (FakeLock.this) {
                RuntimeException failure = failures.poll();
                if (failure != null) {
                    throw failure;
                }
                works.add(work);
                announcements.add(announced);
                FakeClaim claim = new FakeClaim(new ClaimId(session, numbers.incrementAndGet()), work);
                queue.add(claim);
                grantNext();
                return claim;
            }
        }

        @Override
        public boolean isClosed() {
            return closed;
        }

        @Override
        public TimeSource time() {
            return time;
        }

        @Override
        public TimeSource threadTime() {
            return time.followsRealTime() ? time : TimeSource.system();
        }

        @Override
        public boolean hasReachedBackend() {
            return !works.isEmpty();
        }

        @Override
        public WorkerOptions workerOptions() {
            return WorkerOptions.defaults();
        }

        @Override
        public Limits limits() {
            return Limits.OF_LOG_OR_SERVICE;
        }

        @Override
        public LockInfo inspect(LockName name) {
            throw new UnsupportedOperationException("No worker waits for another name here.");
        }

        @Override
        public Executor workers() {
            return task -> {
                Thread thread = new Thread(task, "worker");
                thread.setDaemon(true);
                thread.start();
            };
        }

        @Override
        public <T> T await(CompletableFuture<T> answer, Supplier<LockInfo> seen)
                throws InterruptedException, ExecutionException {
            return answer.get();
        }

        @Override
        public Executor callbacks() {
            return Runnable::run;
        }
    }
}
