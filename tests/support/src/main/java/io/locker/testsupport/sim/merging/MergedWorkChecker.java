package io.locker.testsupport.sim.merging;

import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.Violation;
import java.util.HashSet;
import java.util.Set;

/**
 * Compares what callers are told with what was done. It knows an operation by its value, which no other has, and so
 * does not rely on the ids of the code under test.
 */
final class MergedWorkChecker {
    private final Set<String> applied = new HashSet<>();
    private final Set<String> saidNotApplied = new HashSet<>();

    /** The resource has applied an operation; returns its result. */
    String applied(String operation) {
        require(applied.add(operation), "An operation was applied twice.", operation);
        require(!saidNotApplied.contains(operation), "An operation was applied after it had failed.", operation);
        return resultOf(operation);
    }

    private static String resultOf(String operation) {
        return "result of " + operation;
    }

    /** A caller has got a result. */
    void toldResult(String operation, String result) {
        require(applied.contains(operation), "An operation was lost.", operation);
        require(result.equals(resultOf(operation)), "A caller received the result of another operation.", operation);
    }

    /** A caller has got a failure that allows it to submit the operation again. */
    void toldNotApplied(String operation) {
        require(!applied.contains(operation), "An applied operation was reported as failed.", operation);
        saidNotApplied.add(operation);
    }

    private static void require(boolean condition, String sentence, String operation) {
        if (!condition) {
            throw new Violation(CheckedProperty.MERGED, sentence + " operation=" + operation);
        }
    }
}
