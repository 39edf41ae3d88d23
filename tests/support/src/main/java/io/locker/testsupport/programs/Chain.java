package io.locker.testsupport.programs;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Nested steps: each one runs while the one before it holds its locks.
 *
 * @param steps the steps, from the outermost to the innermost
 */
record Chain(List<Step> steps) {
    static Chain of(Step... steps) {
        return new Chain(List.of(steps));
    }

    /** Returns whether each step that waits without a limit asks only for names above those that are held. */
    boolean isInOrder() {
        String highest = "";
        for (Step step : steps) {
            if (step.name().compareTo(highest) > 0) {
                highest = step.lastName();
            } else if (!step.waiting().mayGiveUp()) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a worker may still run a part of this chain when its caller has moved on. */
    boolean mayLeaveWork() {
        return steps.stream()
                .anyMatch(step -> step.kind().delegates() && step.waiting().mayGiveUp());
    }

    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining(" > "));
    }
}
