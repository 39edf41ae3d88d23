package io.locker.hold;

import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.driver.CallDeadline;
import io.locker.driver.ClaimBatch;
import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import io.locker.spi.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Releases several holds of one client together. It waits for the responses until none has come for a request timeout;
 * after that, the client keeps retrying in the background.
 */
public final class BatchRelease {
    private final ClientContext client;
    private final TimeSource time;
    private final List<ClientHold> holds;
    private final List<ClaimHandle> claims = new ArrayList<>();
    private final AtomicInteger unanswered = new AtomicInteger(1); // until all claims are counted

    /** Completes, possibly under a driver's mutex, when there is no more reason to wait. */
    private final CompletableFuture<Boolean> over = new CompletableFuture<>();

    private volatile long answeredAt;

    /** Ends the holds, and queues their releases. The first goes last, because a multi-lock may be waiting for it. */
    private BatchRelease(ClientContext client, List<ClientHold> holds, Consumer<ClientHold> end) {
        this.client = client;
        time = client.time();
        this.holds = holds;
        for (int i = holds.size() - 1; i >= 0; i--) {
            ClientHold hold = holds.get(i);
            end.accept(hold);
            if (hold.awaitsReleaseResponse()) {
                claims.add(hold.handle());
            }
        }
        answeredAt = time.nanos();
    }

    /** Releases like {@link ClientHold#release}. The result is {@code RELEASED} if all holds were valid. */
    public static Release release(ClientContext client, List<ClientHold> holds) {
        BatchRelease batch = new BatchRelease(client, holds, ClientHold::beginRelease);
        batch.sendFromThisThread().join();
        return batch.outcome();
    }

    /** Releases like {@link ClientHold#releaseAsync}. */
    public static CompletableFuture<Release> releaseAsync(ClientContext client, List<ClientHold> holds) {
        BatchRelease batch = new BatchRelease(client, holds, ClientHold::beginRelease);
        return client.threads().promise(batch.sendInBackground(), over -> batch.outcome());
    }

    /**
     * Releases holds that the program has never received, and that therefore have no minimum hold time.
     *
     * @param inBackground whether the calling thread must do no I/O
     * @return a future that never fails, and tells whether the backend has responded to all releases
     */
    public static CompletableFuture<Boolean> giveBack(
            ClientContext client, List<ClientHold> holds, boolean inBackground) {
        BatchRelease batch = new BatchRelease(client, holds, ClientHold::beginGivingBack);
        CompletableFuture<Boolean> over = inBackground ? batch.sendInBackground() : batch.sendFromThisThread();
        Executor outsideMutex = over.isDone() ? Runnable::run : client.threads().multiLockSteps();
        return over.thenApplyAsync(_ -> batch.outcome(), outsideMutex).handle((any, failure) -> failure == null);
    }

    private CompletableFuture<Boolean> sendFromThisThread() {
        CallDeadline deadline = client.deadline();
        return send(Runnable::run, deadline::isTooLateToSend);
    }

    private CompletableFuture<Boolean> sendInBackground() {
        return send(client.threads()::sendBatch, () -> false);
    }

    private CompletableFuture<Boolean> send(Executor sender, BooleanSupplier late) {
        unanswered.addAndGet(claims.size());
        for (ClaimHandle claim : claims) {
            CompletableFuture<?> _ = claim.driver().endOrOutage(claim).thenRun(this::onResponse);
        }
        onResponse();
        if (!claims.isEmpty()) {
            sender.execute(() -> ClaimBatch.drive(claims, over::isDone, late));
        }
        watch();
        return over;
    }

    private void onResponse() {
        answeredAt = time.nanos();
        if (unanswered.decrementAndGet() == 0) {
            over.complete(true);
        }
    }

    private void watch() {
        long giveUpAt = client.deadlineFrom(answeredAt).at();
        if (time.nanos() - giveUpAt >= 0) {
            over.complete(false);
        } else if (!over.isDone()) {
            TimeSource.Timer timer = time.at(giveUpAt, this::watch);
            CompletableFuture<?> _ = over.thenRun(timer::cancel);
        }
    }

    /** Interprets the response to each release, and then throws the first failure. */
    private Release outcome() {
        Release all = Release.RELEASED;
        OutcomeUnknownException unconfirmed = null;
        for (ClientHold hold : holds) {
            try {
                all = hold.releaseOutcome() == Release.RELEASED ? all : Release.ALREADY_LOST;
            } catch (OutcomeUnknownException e) {
                unconfirmed = unconfirmed == null ? e : unconfirmed;
            }
        }
        if (unconfirmed != null) {
            throw unconfirmed;
        }
        return all;
    }
}
