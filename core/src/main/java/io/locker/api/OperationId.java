package io.locker.api;

import java.util.Objects;

/**
 * Names one operation that was submitted to a {@link MergePoint}, for as long as anybody can ask about it. It stays the
 * same when the operation is handed on to the next holder or submitted again by its client, so that a resource knows
 * what it has applied already.
 *
 * @param client the client that submitted it, never used again by another; 1 to 64 characters without blanks and colons
 * @param number the number of the operation within its client; greater than 0, and greater than all before
 */
public record OperationId(String client, long number) implements Comparable<OperationId> {
    private static final int LONGEST = 64;

    /**
     * Checks the components.
     *
     * @param client as above
     * @param number as above
     * @throws IllegalArgumentException if one is out of bounds
     */
    public OperationId {
        Objects.requireNonNull(client, "client");
        if (!isWord(client) || client.length() > LONGEST) {
            throw new IllegalArgumentException("A client is named by 1 to " + LONGEST
                    + " letters, digits and signs but colons. length=" + client.length());
        }
        if (number <= 0) {
            throw new IllegalArgumentException("The number of an operation is greater than 0. number=" + number);
        }
    }

    /** A loop, because a stream would take a tenth of a caller's time for each operation. */
    private static boolean isWord(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c >= 0x7f || c == ':') {
                return false;
            }
        }
        return !text.isEmpty();
    }

    @Override
    public int compareTo(OperationId other) {
        int byClient = client.compareTo(Objects.requireNonNull(other, "other").client);
        return byClient != 0 ? byClient : Long.compare(number, other.number);
    }

    /** Returns {@code client:number}. */
    @Override
    public String toString() {
        return client + ":" + number;
    }
}
