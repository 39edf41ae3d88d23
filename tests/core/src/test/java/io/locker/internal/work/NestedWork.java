package io.locker.internal.work;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.Hold;
import io.locker.api.Leadership;
import io.locker.api.LockLostException;
import io.locker.api.MergeOptions;
import io.locker.internal.holding.RunningCalls;
import io.locker.internal.work.WorkPlan.Ending;
import io.locker.testkit.Await;
import io.locker.testkit.SkippingTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Plays one {@link WorkPlan}. Each level has a client of its own, so that only one hold ends. */
final class NestedWork {
    private static final Duration SHORT = Duration.ofMinutes(5);
    private static final Duration LONG = Duration.ofDays(1_000);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(10);

    private final WorkPlan plan;
    private final @Nullable Rule planted;
    private final SkippingTime time = new SkippingTime();
    private final String address = "memory:" + UUID.randomUUID();
    private final List<Locker> clients = new ArrayList<>();
    private final Locker operator = open(LONG);
    private final Set<Rule> broken = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean played = new AtomicBoolean();
    private final CompletableFuture<Hold> victimsHold = new CompletableFuture<>();
    private final CompletableFuture<Leadership> lead = new CompletableFuture<>();
    private final CompletableFuture<AutoCloseable> participant = new CompletableFuture<>();
    private final CompletableFuture<Boolean> moment = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();
    private final CompletableFuture<Boolean> callbacksResume = new CompletableFuture<>();
    private volatile @Nullable Exception victimsFailure;

    /** Whether the clock may skip request timeouts without failing an inner acquire. */
    private volatile boolean hasNoAcquireLeft;

    enum Rule {
        NO_START_AFTER_LOSS,
        STOPS_AT_ONCE,
        OUTER_WORK_KEEPS_ITS_INTERRUPT,
        SPARES_THE_SHUTDOWN,
        KEEPS_THE_LOCK,
        REPORTS_THE_LOSS,
        INTERRUPT_ENDS_WITH_THE_WORK
    }

    /** Creates a scene, in which a lock's {@code run} breaks the given rule unless that is null. */
    NestedWork(WorkPlan plan, @Nullable Rule planted) {
        this.plan = plan;
        this.planted = planted;
        for (int level = 0; level < plan.kinds().size(); level++) {
            clients.add(open(level == plan.victim() && plan.ending() == Ending.EXPIRY ? SHORT : LONG));
        }
    }

    private Locker open(Duration lease) {
        return Locker.open(
                address,
                LockerOptions.defaults()
                        .withLease(lease)
                        .withRequestTimeout(REQUEST_TIMEOUT)
                        .withTime(time));
    }

    /** Returns the rules that were broken. */
    Set<Rule> play() {
        try {
            if (plan.blocksCallbacks()) {
                blockCallbacks();
            }
            (plan.virtual() ? Thread.ofVirtual() : Thread.ofPlatform()).start(this::runOutermost);
            await(moment);
            endHold(victimsHold.join());
            ended.complete(true);
            await(finished);
            String name = victimsHold.join().name().value();
            if (plan.ending() == Ending.CLOSE || plan.ending() == Ending.LEAVE) {
                Await.until("the lock passes on", () -> !isTaken(name));
            }
            return broken;
        } finally {
            ended.complete(true);
            callbacksResume.complete(true);
            clients.forEach(Locker::close);
            operator.close();
        }
    }

    private void await(CompletableFuture<?> event) {
        Await.until("the scene goes on: " + plan, () -> event.isDone() || finished.isCompletedExceptionally());
        finished.getNow(true);
    }

    private boolean isTaken(String name) {
        return !operator.lock(name).inspect().holders().isEmpty();
    }

    private Locker victim() {
        return clients.get(plan.victim());
    }

    private void blockCallbacks() {
        CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        CompletableFuture<?> _ = victim().lock("blocker")
                .tryAcquire()
                .orElseThrow()
                .lost()
                .thenRun(() -> {
                    blocked.complete(true);
                    callbacksResume.join();
                });
        operator.lock("blocker").breakHolds("a test");
        await(blocked);
    }

    private void endHold(Hold hold) {
        switch (plan.ending()) {
            case EXPIRY, MAX_HOLD -> time.skip(SHORT.plusMinutes(1));
            case BREAK -> operator.lock(hold.name().value()).breakHolds("a test");
            case RESIGN -> lead.join().resign();
            case LEAVE -> inBackground(participant.join());
            case SHUTDOWN -> {}
            case CLOSE -> {
                Thread closing = inBackground(victim());
                Await.until("close has returned", () -> {
                    if (hasNoAcquireLeft) {
                        time.skip(REQUEST_TIMEOUT.dividedBy(4));
                    }
                    return !closing.isAlive();
                });
            }
        }
    }

    private Thread inBackground(AutoCloseable closed) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                closed.close();
            } catch (Exception e) {
                finished.completeExceptionally(e);
            }
        });
    }

    private void runOutermost() {
        Locker client = clients.getFirst();
        switch (plan.kinds().getFirst()) {
            case LEADER ->
                participant.complete(client.election("0").join("leader", leadership -> {
                    lead.complete(leadership);
                    once(() -> body(0, leadership.hold()));
                }));
            case SHARD ->
                participant.complete(client.shards("0", 1).join("member", shard -> once(() -> body(0, shard.hold()))));
            case MERGE_WORKER -> {
                CompletableFuture<?> _ = client.mergePoint("0", MergeOptions.text(), batch -> {
                            once(() -> body(0, batch.hold()));
                            batch.settleAll("done");
                        })
                        .submitAsync("work");
            }
            case RUN, MULTI_LOCK, SEMAPHORE, JOB -> once(() -> call(0));
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    /** Work with a thread of its own starts again after its end. */
    private void once(Step step) {
        if (played.getAndSet(true)) {
            return;
        }
        try {
            step.run();
        } catch (InterruptedException | BackendUnavailableException reaction) {
            require(Rule.INTERRUPT_ENDS_WITH_THE_WORK, plan.victim() == 0);
        } catch (Throwable unexpected) {
            finished.completeExceptionally(unexpected);
        }
        finished.complete(true);
    }

    private void require(Rule rule, boolean isKept) {
        if (!isKept) {
            broken.add(rule);
        }
    }

    /** Runs a level as its caller, and checks what the victim's caller learns. */
    private void call(int level) throws Exception {
        if (level != plan.victim()) {
            run(level);
            return;
        }
        try {
            run(level);
            broken.add(Rule.REPORTS_THE_LOSS);
        } catch (LockLostException lost) {
            require(Rule.REPORTS_THE_LOSS, Objects.equals(lost.getCause(), victimsFailure));
        } catch (InterruptedException | BackendUnavailableException hidden) {
            broken.add(Rule.REPORTS_THE_LOSS);
        }
        require(Rule.INTERRUPT_ENDS_WITH_THE_WORK, !Thread.interrupted());
    }

    private void run(int level) throws Exception {
        Locker client = clients.get(level);
        String name = Integer.toString(level);
        AcquireOptions options = level == plan.victim() && plan.ending() == Ending.MAX_HOLD
                ? AcquireOptions.defaults().maxHold(SHORT)
                : AcquireOptions.defaults();
        LockedAction<Exception> body = hold -> body(level, hold);
        switch (plan.kinds().get(level)) {
            case RUN -> runLock(client, name, options, body);
            case MULTI_LOCK ->
                client.all(name, name + "b")
                        .run(options, all -> body.run(all.holds().getLast()));
            case SEMAPHORE -> client.semaphore(name, 3).run(2, options, body);
            case JOB -> client.job(name).withOptions(options).runNow(body);
            case LEADER, SHARD, MERGE_WORKER -> throw new AssertionError(plan);
        }
    }

    private void runLock(Locker client, String name, AcquireOptions options, LockedAction<Exception> body)
            throws Exception {
        if (planted == Rule.STOPS_AT_ONCE || planted == Rule.SPARES_THE_SHUTDOWN || planted == Rule.KEEPS_THE_LOCK) {
            try (Hold hold = client.lock(name).acquire(options)) { // with a runner of its own making
                CompletableFuture<?> _ = hold.lost().thenRun(Thread.currentThread()::interrupt);
                body.run(hold);
            }
            return;
        }
        try {
            client.lock(name).run(options, body);
        } catch (LockLostException lost) {
            throw planted == Rule.REPORTS_THE_LOSS && lost.getCause() instanceof Exception own ? own : lost;
        } finally {
            if (planted == Rule.INTERRUPT_ENDS_WITH_THE_WORK && name.equals(Integer.toString(plan.victim()))) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void body(int level, Hold hold) throws Exception {
        if (level == plan.victim()) {
            victimsHold.complete(hold);
        }
        if (level == plan.moment()) {
            moment.complete(true);
        }
        if (level < plan.victim()) {
            call(level + 1);
            return;
        }
        InterruptedException interrupt = workUntilInterrupted(level);
        if (level == plan.victim()) {
            checkStoppedWork(hold);
        }
        Exception failure = switch (plan.reactions().get(level)) {
            case THROW -> interrupt;
            case WRAP -> new BackendUnavailableException("The interrupt has closed a socket.", interrupt);
            case RETURN -> null;
        };
        if (level == plan.victim()) {
            victimsFailure = failure;
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns the interrupt, which it clears; null in a shutdown. */
    private @Nullable InterruptedException workUntilInterrupted(int level) throws Exception {
        boolean shutsDown = plan.ending() == Ending.SHUTDOWN;
        try {
            if (level < plan.kinds().size() - 1) {
                callInnerWork(level + 1);
                require(
                        Rule.OUTER_WORK_KEEPS_ITS_INTERRUPT,
                        shutsDown || Thread.currentThread().isInterrupted());
            } else if (shutsDown) {
                stopApplication();
            } else {
                hasNoAcquireLeft = true;
                Thread.sleep(planted == null ? Await.SOON : Duration.ofMillis(500));
                broken.add(Rule.STOPS_AT_ONCE);
            }
            return Thread.interrupted() ? new InterruptedException() : null;
        } catch (InterruptedException interrupt) {
            require(Rule.SPARES_THE_SHUTDOWN, !shutsDown);
            return interrupt;
        }
    }

    private void callInnerWork(int level) throws Exception {
        try {
            call(level);
        } catch (BackendUnavailableException reaction) {
            // A loop would go on with its next step.
        }
        if (planted == Rule.OUTER_WORK_KEEPS_ITS_INTERRUPT) {
            Thread.interrupted();
        }
    }

    private void stopApplication() throws InterruptedException {
        RunningCalls calls = new RunningCalls(time);
        calls.stop(Duration.ZERO);
        calls.closeAfterLastCall(victim()::close);
        Thread.sleep(20); // the destroy method of another bean
    }

    private void checkStoppedWork(Hold hold) {
        hasNoAcquireLeft = true;
        ended.join();
        if (plan.keepsLock()) {
            require(Rule.KEEPS_THE_LOCK, isTaken(hold.name().value()));
        }
        if (plan.losesHold()) {
            Await.until("the client knows of the loss", () -> !hold.isValid());
            WorkRunner.Work<Boolean, RuntimeException> attempt = () -> broken.add(Rule.NO_START_AFTER_LOSS);
            try {
                boolean _ = planted == Rule.NO_START_AFTER_LOSS
                        ? attempt.run()
                        : WorkRunner.run(List.of(hold), true, attempt);
            } catch (LockLostException refused) {
                // As a retry finds it.
            }
        }
    }
}
