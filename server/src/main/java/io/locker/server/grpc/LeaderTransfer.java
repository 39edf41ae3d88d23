package io.locker.server.grpc;

import io.locker.server.engine.NodeAdministration;
import io.locker.server.engine.ServerStatus;
import io.locker.server.log.LogException;
import io.locker.server.log.LogStatus;
import io.locker.spi.TimeSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * One transfer of the leadership, until another node leads. The log only asks the other node to begin an election, and
 * reports neither that node's silence nor the result. So this class polls the log's status until it sees the result.
 */
final class LeaderTransfer {
    private static final long POLL_MILLIS = 50;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final NodeAdministration node;
    private final String target;
    private final TimeSource time;
    private final long began;
    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private long askedAt;
    private boolean asked;

    /** The target is the name of a member, or empty for any other member that answers. */
    LeaderTransfer(NodeAdministration node, String target, TimeSource time) {
        this.node = node;
        this.target = target;
        this.time = time;
        began = time.nanos();
    }

    /** Returns a future that completes when the target leads, or fails with a {@link LogException}. */
    CompletableFuture<Void> start() {
        pollAfter(0);
        return result;
    }

    private void pollAfter(long millis) {
        var _ = CompletableFuture.runAsync(this::poll, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS))
                .exceptionally(why -> {
                    result.completeExceptionally(why);
                    return null;
                });
    }

    private void poll() {
        ServerStatus status = node.status();
        LogStatus log = status.log();
        String leader = log.leader().orElse("");
        boolean otherLeads = !leader.isEmpty() && !log.leads();
        if (target.isEmpty() ? otherLeads : leader.equals(target)) {
            result.complete(null);
        } else if (otherLeads) {
            throw failure("A node other than the requested one was elected leader.", " leader=" + leader);
        } else if (time.nanos() - began > LIMIT_NANOS) {
            throw failure("No other node was elected in time.", " leader=" + (leader.isEmpty() ? "?" : leader));
        } else if (status.serves() && (!asked || time.nanos() - askedAt > RETRY_NANOS)) {
            ask(log);
        } else {
            pollAfter(POLL_MILLIS);
        }
    }

    /**
     * Requests the transfer. Skips unresponsive members, because the leader serves no clients while it waits for one.
     */
    private void ask(LogStatus log) {
        List<String> candidates = log.members().stream()
                .filter(member -> target.isEmpty() ? !member.equals(log.address()) : member.equals(target))
                .toList();
        if (candidates.isEmpty()) {
            String sentence = target.isEmpty() ? "The cluster has no other member." : "The node is not a member.";
            throw failure(sentence, " members=" + String.join(",", log.members()));
        }
        List<String> responding = candidates.stream()
                .filter(node.log().respondingMembers()::contains)
                .toList();
        if (responding.isEmpty()) {
            if (time.nanos() - began > SILENCE_NANOS) {
                String sentence = target.isEmpty()
                        ? "No other member is responding."
                        : "The node is not responding to the leader.";
                throw failure(sentence, " leader=" + log.address());
            }
            pollAfter(POLL_MILLIS);
            return;
        }
        asked = true;
        askedAt = time.nanos();
        boolean anyWillDo = target.isEmpty() && responding.equals(candidates);
        // A busy log refuses the request, which is then retried.
        var _ = node.stopDeferring()
                .thenComposeAsync(written ->
                        anyWillDo ? node.log().handOver() : node.log().transferTo(responding.getFirst()))
                .whenComplete((nothing, why) -> pollAfter(POLL_MILLIS));
    }

    private LogException failure(String sentence, String fields) {
        return new LogException(sentence + (target.isEmpty() ? "" : " node=" + target) + fields, null);
    }
}
