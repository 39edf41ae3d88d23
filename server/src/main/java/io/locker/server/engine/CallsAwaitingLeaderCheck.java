package io.locker.server.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Heartbeats and reads, which are not appended to the log but need confirmation that this node is still the leader. One
 * quorum check runs at a time. It covers calls that arrived before it began, oldest first, and few enough that handling
 * its result does not delay other clients.
 */
final class CallsAwaitingLeaderCheck {
    private static final int MOST_AT_ONCE = 1_000;

    private final ArrayDeque<ClientCall> waiting = new ArrayDeque<>();
    private List<ClientCall> asking = List.of();
    private long checkNumber;

    void add(ClientCall call) {
        waiting.add(call);
    }

    int size() {
        return waiting.size() + asking.size();
    }

    /** Begins a quorum check if calls are waiting and no check is running; returns its number, or 0. */
    long ask() {
        if (waiting.isEmpty() || !asking.isEmpty()) {
            return 0;
        }
        asking = new ArrayList<>();
        while (!waiting.isEmpty() && asking.size() < MOST_AT_ONCE) {
            asking.add(waiting.remove());
        }
        checkNumber++;
        return checkNumber;
    }

    /** Completes a quorum check, and returns the calls that it covered; none if they were already abandoned. */
    List<ClientCall> answered(long number) {
        if (number != checkNumber) {
            return List.of();
        }
        List<ClientCall> answered = asking;
        asking = List.of();
        return answered;
    }

    /** Abandons all calls; the result of a running quorum check is ignored. */
    void clear() {
        waiting.clear();
        asking = List.of();
        checkNumber++;
    }
}
