package io.locker.server.http;

import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import io.locker.statemachine.Reply;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The open requests for each claim on one connection to the engine. A late copy of a request looks like a retry, so no
 * request displaces another, and they decide together whether the claim is withdrawn.
 *
 * <p>This class is thread-safe. It queues a command in the same atomic step as the decision for it, so no withdrawal
 * follows a grant that was reported, and no grant is reported after its withdrawal was queued.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the requests receive every outcome
final class ClaimRequests {
    private final EngineConnection connection;
    private final Map<ClaimId, Group> groups = new ConcurrentHashMap<>();
    private final Map<ClaimId, CompletableFuture<Reply>> withdrawals = new ConcurrentHashMap<>();

    /** An open request for a claim. */
    interface Request extends SessionListener {
        /** Returns whether it asks for the lock, and its client seems to be connected. Any thread may call this. */
        boolean isWaitingAcquire();

        /** Called when the wait for the claim has timed out, with the reply to the withdrawal. */
        void withdrawn(CompletableFuture<Reply> reply);
    }

    /** What became of a claim when one of its requests timed out. */
    enum Timeout {
        /** The claim is being withdrawn, and all its requests are told. */
        WITHDRAWN,
        /** The claim stays for a later copy of the request. */
        LEFT_TO_COPY,
        /** The claim stays, because another request has reported its grant. */
        GRANTED
    }

    /** The requests for one claim, in the order of their arrival. */
    private static final class Group {
        final List<Request> requests = new ArrayList<>();
        boolean claimReported;
        boolean grantReported;

        @Nullable
        Command afterLast;
    }

    ClaimRequests(EngineConnection connection) {
        this.connection = connection;
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    /**
     * Adds a request, which then receives the events of the claim's session.
     *
     * @return a future that completes when any earlier withdrawal is applied; a read could overtake it until then
     */
    CompletableFuture<?> join(ClaimId claim, Request request) {
        groups.compute(claim, (same, present) -> {
            Group group = present == null ? new Group() : present;
            group.requests.add(request);
            return group;
        });
        connection.listen(claim.session(), request);
        return withdrawals.getOrDefault(claim, CompletableFuture.completedFuture(Reply.DONE));
    }

    /** Runs an action that queues commands, unless the claim was withdrawn; returns its result, or null. */
    <T> @Nullable T whileOpen(ClaimId claim, Request request, Function<EventExecutor, T> queueing) {
        return update(claim, request, group -> queueing.apply(request.loop()));
    }

    /** Removes a request that is about to report the claim. False if it must not, because the claim was withdrawn. */
    boolean report(ClaimId claim, Request request, boolean granted) {
        return Boolean.TRUE.equals(update(claim, request, group -> {
            group.claimReported = true;
            group.grantReported |= granted;
            return group.requests.remove(request);
        }));
    }

    /**
     * Removes a request that reports nothing.
     *
     * @param undo a command to send after the last request has left, unless one of them has reported the claim; only
     *     for a request that has seen the claim before any grant could be reported
     */
    void leave(ClaimId claim, Request request, @Nullable Command undo) {
        update(claim, request, group -> {
            group.afterLast = undo == null ? group.afterLast : undo;
            return group.requests.remove(request);
        });
    }

    /** Handles a request whose wait has elapsed. Only the latest copy ends the wait, because it may be the retry. */
    Timeout timeOut(ClaimId claim, Request request, Command withdrawal) {
        Timeout outcome = update(claim, request, group -> {
            List<Request> all = group.requests;
            if (group.grantReported) {
                return Timeout.GRANTED;
            }
            if (all.stream().skip(all.indexOf(request) + 1L).anyMatch(Request::isWaitingAcquire)) {
                return Timeout.LEFT_TO_COPY;
            }
            CompletableFuture<Reply> reply = withdraw(claim, request.loop(), withdrawal);
            all.forEach(each -> each.loop().execute(() -> each.withdrawn(reply)));
            all.clear();
            group.afterLast = null;
            return Timeout.WITHDRAWN;
        });
        return outcome == null ? Timeout.WITHDRAWN : outcome;
    }

    /** Applies a change atomically; returns its result, or null if the request is no longer in the claim's group. */
    private <T> @Nullable T update(ClaimId claim, Request request, Function<Group, T> change) {
        AtomicReference<@Nullable T> result = new AtomicReference<>();
        groups.computeIfPresent(claim, (same, group) -> {
            if (!group.requests.contains(request)) {
                return group;
            }
            result.set(change.apply(group));
            if (!group.requests.isEmpty()) {
                return group;
            }
            if (group.afterLast != null && !group.claimReported) {
                withdraw(claim, request.loop(), group.afterLast);
            }
            return null;
        });
        connection.flush();
        return result.get();
    }

    private CompletableFuture<Reply> withdraw(ClaimId claim, EventExecutor loop, Command command) {
        CompletableFuture<Reply> reply = connection.queue(loop, command).thenApply(executed -> executed.reply());
        withdrawals.put(claim, reply);
        reply.whenComplete((value, failure) -> withdrawals.remove(claim, reply));
        return reply;
    }
}
