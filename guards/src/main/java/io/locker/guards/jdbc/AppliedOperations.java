package io.locker.guards.jdbc;

import io.locker.api.MergedOperation;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The stored state of one client at one resource: the number up to which it has received its outcomes, and the outcomes
 * of its later operations.
 *
 * <p>As a text, each outcome is {@code NUMBER:LENGTH:OUTCOME}. Not every database keeps the character 0, so it is
 * written as a backslash and 0, and a backslash as itself and a minus.
 *
 * <p>The number stays when the outcomes up to it are deleted, so that late copies are rejected. Failures are stored
 * too, so no later holder applies an operation that was reported as failed.
 */
final class AppliedOperations {
    private final boolean isNew;
    private final NavigableMap<Long, String> outcomes = new TreeMap<>();
    private long leastOpen;

    /** Creates the state of a new client. */
    AppliedOperations() {
        isNew = true;
    }

    /** Restores the state from a row of the table. */
    AppliedOperations(long leastOpen, String text) {
        isNew = false;
        this.leastOpen = leastOpen;
        String plain = text.replace("\\0", "\0").replace("\\-", "\\");
        int next = 0;
        while (next < plain.length()) {
            int number = plain.indexOf(':', next);
            int length = plain.indexOf(':', number + 1);
            int end = length + 1 + Integer.parseInt(plain.substring(number + 1, length));
            outcomes.put(Long.parseLong(plain.substring(next, number)), plain.substring(length + 1, end));
            next = end;
        }
    }

    boolean isNew() {
        return isNew;
    }

    long leastOpen() {
        return leastOpen;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        outcomes.forEach((number, outcome) -> text.append(number)
                .append(':')
                .append(outcome.length())
                .append(':')
                .append(outcome));
        return text.toString().replace("\\", "\\-").replace("\0", "\\0");
    }

    /** Settles an operation if it was already applied or answered, and returns whether it was. */
    boolean settle(MergedOperation<?, ?> operation) {
        String outcome = outcomes.get(operation.id().number());
        if (outcome != null) {
            operation.settleAgain(outcome);
        } else if (operation.id().number() < leastOpen) {
            operation.fail("The operation has had its answer.");
        }
        return outcome != null || operation.id().number() < leastOpen;
    }

    /** Records a newly applied operation, and forgets the outcomes that its client has received. */
    void add(MergedOperation<?, ?> operation) {
        outcomes.put(operation.id().number(), operation.outcome());
        leastOpen = Math.max(leastOpen, operation.leastOpen());
        outcomes.headMap(leastOpen).clear();
    }
}
