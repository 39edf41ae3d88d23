package io.locker.testsupport.sim.merging;

import io.locker.api.MergeBatch;
import io.locker.api.MergedOperation;
import io.locker.api.OperationId;
import io.locker.testsupport.sim.world.CallerEnvironment;
import io.locker.testsupport.sim.world.PlantedBug;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A resource that keeps the rules of the guide to merging: it refuses older tokens, keeps the outcome of each operation
 * by its id, and forgets an outcome once the client has it.
 */
final class SimMergeResource {
    private final CallerEnvironment world;
    private final MergedWorkChecker checker;
    private final Map<OperationId, String> outcomes = new HashMap<>();
    private final Map<String, Long> leastOpen = new HashMap<>();
    private long greatestToken;

    /** An operation as it travels to the resource. */
    record Operation(OperationId id, long leastOpen, String value) {

        static List<Operation> allOf(MergeBatch<String, String> batch) {
            return batch.operations().stream().map(Operation::of).toList();
        }

        private static Operation of(MergedOperation<String, String> one) {
            return new Operation(one.id(), one.leastOpen(), one.value());
        }
    }

    SimMergeResource(CallerEnvironment world, MergedWorkChecker checker) {
        this.world = world;
        this.checker = checker;
    }

    /** Says whether a token is the greatest so far, and keeps lower ones out from now on. */
    boolean admits(long token) {
        greatestToken = Math.max(greatestToken, token);
        return token == greatestToken;
    }

    /** Applies the operations that it does not know, and returns the outcomes of all. */
    List<String> apply(List<Operation> batch) {
        return batch.stream().map(this::apply).toList();
    }

    private String apply(Operation one) {
        if (world.has(PlantedBug.WORK_RENUMBERED) || !knows(one)) {
            remember(one, "+" + checker.applied(one.value()));
        }
        return outcomeOf(one);
    }

    /** An operation has failed by itself. A copy of it that arrives later must fail too. */
    void refuse(Operation one) {
        if (!knows(one) && !world.has(PlantedBug.FAILURE_FORGOTTEN)) {
            remember(one, "-refused");
        }
    }

    boolean knows(Operation one) {
        return outcomes.containsKey(one.id())
                || one.id().number() < leastOpen.getOrDefault(one.id().client(), 0L);
    }

    private String outcomeOf(Operation one) {
        return outcomes.getOrDefault(one.id(), "-has had its answer");
    }

    private void remember(Operation one, String outcome) {
        String client = one.id().client();
        outcomes.put(one.id(), outcome);
        long least = leastOpen.merge(client, one.leastOpen(), Math::max);
        outcomes.keySet().removeIf(id -> id.client().equals(client) && id.number() < least);
    }
}
