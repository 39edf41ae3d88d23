package io.locker.client;

import io.locker.driver.ClaimHandle;
import io.locker.driver.ClientContext;
import io.locker.driver.SessionDriver;
import io.locker.hold.ClientHold;
import io.locker.hold.LockFailureTranslator;
import io.locker.hold.LostGrantReleases;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.work.LossWatch;
import io.locker.spi.TimeSource;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The work that still runs when a client closes. Its holds are lost, which stops it, but their grants stay at the
 * backend until it has ended. So the sessions go on with their heartbeats, and all other claims end one by one.
 */
final class WorkAtClose {
    private final ClientContext client;
    private final List<SessionDriver> sessions;
    private final LostGrantReleases releases;
    private final List<ClaimHandle> grants = new ArrayList<>();
    private final List<ClaimHandle> awaited = new ArrayList<>();

    private WorkAtClose(ClientContext client, List<SessionDriver> sessions) {
        this.client = client;
        this.sessions = sessions;
        releases = new LostGrantReleases(client);
    }

    /**
     * Runs the rest of the close when no work needs the given holds, which are lost. Waits for that for one request
     * timeout, and then leaves it to the background.
     */
    static void closeAfterWork(
            ClientContext client, List<SessionDriver> sessions, List<ClientHold> holds, Runnable endSessions) {
        WorkAtClose work = new WorkAtClose(client, sessions);
        // Waiters first, or a released lock would be handed over to them.
        work.waiters().forEach(waiter -> waiter.driver().withdrawUnlessAnswered(waiter, false));
        holds.forEach(work::releaseAfterWork);
        work.finish(endSessions);
    }

    private List<ClaimHandle> waiters() {
        return sessions.stream()
                .flatMap(session -> session.adapter().claimsOf(session).stream())
                .filter(claim -> !claim.isAnswered())
                .toList();
    }

    private void releaseAfterWork(ClientHold hold) {
        List<LossWatch> work = hold.heldGrant().work();
        grants.add(hold.handle());
        if (work.stream().noneMatch(LossWatch::isOfCurrentThread)) {
            awaited.add(hold.handle());
        }
        hold.heldGrant()
                .releaseAfter(
                        CompletableFuture.allOf(
                                work.stream().map(LossWatch::ended).toArray(CompletableFuture<?>[]::new)),
                        releases);
    }

    private void finish(Runnable endSessions) {
        boolean inTime = await(endOf(awaited));
        CompletableFuture<?> released = endOf(grants);
        if (released.isDone()) {
            endSessions.run();
            return;
        }
        waiters().forEach(waiter -> waiter.failWait(LockFailureTranslator.closedMeanwhile(waiter.name())));
        if (!inTime) {
            warn();
        }
        CompletableFuture<?> _ = released.thenRun(() -> DaemonThreads.start("locker-close", endSessions));
    }

    /** A test's clock may stand still, or run far ahead of the threads' clock, so the wait ends by either. */
    private boolean await(CompletableFuture<?> event) {
        CompletableFuture<?> over = event.copy();
        TimeSource.Timer timer = client.time().at(client.deadline().at(), () -> over.complete(null));
        TimeSource threads = client.policies().threadTime();
        long limit = Math.min(
                client.requestTimeout().toNanos(),
                client.policies().longestWaitForWork().toNanos());
        threads.await(threads.nanos() + limit, over);
        timer.cancel();
        return event.isDone();
    }

    private static CompletableFuture<?> endOf(List<ClaimHandle> claims) {
        return CompletableFuture.allOf(claims.stream().map(ClaimHandle::end).toArray(CompletableFuture<?>[]::new));
    }

    /** Logs on this thread, because the process may exit next. */
    private void warn() {
        List<String> names = grants.stream()
                .filter(grant -> !grant.end().isDone())
                .map(grant -> grant.name().value())
                .limit(20)
                .toList();
        System.getLogger("io.locker.holds")
                .log(
                        Level.WARNING,
                        "The client was closed under running work, and has not released all locks yet. Each is released"
                                + " when its work ends; if the process ends first, it stays taken until its lease"
                                + " expires. names=" + names);
    }
}
