package io.locker.server.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The reads that a majority has confirmed. Each is answered only once the earlier responses have mostly left the node,
 * because a few bytes of calls can ask for more than its heap. A connection that takes none of its responses is ended
 * when reads wait for it.
 */
final class PacedReads {
    /** How often waiting reads are tried again, in nanoseconds. */
    static final long RETRY = 2_000_000L;

    /** How long a connection may keep reads waiting without taking a response, in nanoseconds. */
    static final long PATIENCE = 5_000_000_000L;

    /** One connection may use this part of the node's room. */
    private static final int SHARE_DIVISOR = 4;

    /** Well below the backlog at which a connection is closed. */
    private static final long MAX_SHARE = 4L << 20;

    private final long room;
    private final long share;

    /** The connections that have waiting reads, or may have unsent responses to reads. */
    private final Map<ClientConnectionState, Reader> readers = new LinkedHashMap<>();

    private int waiting;

    /** Whether the last round left reads waiting. If not, no connection has kept them waiting yet. */
    private boolean isBehind;

    private static final class Reader {
        final ArrayDeque<ClientCall> calls = new ArrayDeque<>(2);
        long unsent;
        long movedAt;
    }

    /** Creates an instance that answers no further read while {@code room} bytes of responses are unsent. */
    PacedReads(long room) {
        this.room = room;
        share = Math.min(MAX_SHARE, room / SHARE_DIVISOR);
    }

    void add(ClientCall call) {
        readers.computeIfAbsent(call.connection(), absent -> new Reader()).calls.add(call);
        waiting++;
    }

    int size() {
        return waiting;
    }

    /** Answers the reads for which there is room, and returns the connections that must be ended. */
    List<ClientConnectionState> answer(Consumer<ClientCall> answer, long now) {
        if (waiting == 0) {
            return List.of();
        }
        long unsent = measure(now);
        List<ClientConnectionState> stuck = new ArrayList<>();
        for (Map.Entry<ClientConnectionState, Reader> entry : readers.entrySet()) {
            ClientConnectionState connection = entry.getKey();
            Reader reader = entry.getValue();
            boolean isServed = false;
            while (!reader.calls.isEmpty() && reader.unsent < share && unsent < room) {
                waiting--;
                answer.accept(reader.calls.remove());
                long before = reader.unsent;
                reader.unsent = connection.unsentBytes();
                unsent += reader.unsent - before;
                isServed = true;
            }
            if (!isServed && now - reader.movedAt >= PATIENCE && (unsent >= room || !reader.calls.isEmpty())) {
                stuck.add(connection);
            }
        }
        readers.values().removeIf(reader -> reader.unsent == 0 && reader.calls.isEmpty());
        isBehind = waiting > 0;
        rotate();
        return stuck;
    }

    /** Returns the unsent bytes of all readers, and notes which of them have made progress. */
    private long measure(long now) {
        long total = 0;
        for (Map.Entry<ClientConnectionState, Reader> entry : readers.entrySet()) {
            Reader reader = entry.getValue();
            long unsent = entry.getKey().unsentBytes();
            if (!isBehind || reader.unsent == 0 || unsent < reader.unsent) {
                reader.movedAt = now;
            }
            reader.unsent = unsent;
            total += unsent;
        }
        return total;
    }

    /** Lets another connection go first next time, so that a few greedy ones cannot keep taking all the room. */
    private void rotate() {
        if (waiting > 0) {
            Map.Entry<ClientConnectionState, Reader> first =
                    readers.entrySet().iterator().next();
            Reader reader = first.getValue();
            readers.remove(first.getKey());
            readers.put(first.getKey(), reader);
        }
    }

    /** Abandons the reads of a connection that has ended. */
    void drop(ClientConnectionState connection) {
        Reader reader = readers.remove(connection);
        waiting -= reader == null ? 0 : reader.calls.size();
        isBehind &= waiting > 0;
    }

    void clear() {
        readers.clear();
        waiting = 0;
        isBehind = false;
    }
}
