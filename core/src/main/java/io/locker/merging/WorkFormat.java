package io.locker.merging;

import io.locker.internal.payload.SharedResult;
import java.util.ArrayList;
import java.util.List;

/**
 * The text in which operations travel to a holder, and their outcomes back. Numbers end with a colon, and texts follow
 * their length, so that nothing in them has a meaning.
 *
 * <p>{@code merge1:CLIENT:LEAST-OPEN:LONGEST-RESULT:} and for each operation {@code NUMBER:LENGTH:TEXT}. The outcomes
 * come back in the same order, each as {@code LENGTH:TEXT}.
 */
final class WorkFormat {
    /** What a claim can carry there and back, a little less than the lock state machine allows. */
    static final int ROOM = 65_000;

    /** What a number and a length take at most, beside a text. */
    static final int OVERHEAD = 30;

    /** The text of every operation of a single flight, which no holder interprets. */
    static final String FLIGHT_OPERATION = "s";

    private WorkFormat() {}

    /**
     * What travels with one claim.
     *
     * @param kind what it is for; a holder leaves other kinds alone
     * @param client whose operations these are
     * @param leastOpen the least number of the client that is still awaited
     * @param longestResult how long a result may be
     */
    record Parcel(String kind, String client, long leastOpen, int longestResult, List<Numbered> operations) {}

    /** One operation. */
    record Numbered(long number, String text) {}

    static String encode(Parcel parcel) {
        StringBuilder out = new StringBuilder();
        out.append(parcel.kind).append(':').append(parcel.client).append(':');
        out.append(parcel.leastOpen).append(':').append(parcel.longestResult).append(':');
        for (Numbered one : parcel.operations) {
            out.append(one.number).append(':');
            append(out, one.text);
        }
        return out.toString();
    }

    /** Reads what {@link #encode(Parcel)} wrote; an {@link IllegalArgumentException} if it is something else. */
    static Parcel parcel(String text) {
        Reader in = new Reader(text);
        String kind = in.word();
        String client = in.word();
        long leastOpen = in.number();
        int longestResult = (int) Math.min(in.number(), Integer.MAX_VALUE);
        List<Numbered> operations = new ArrayList<>();
        while (in.hasMore()) {
            operations.add(new Numbered(in.number(), in.text()));
        }
        return new Parcel(kind, client, leastOpen, longestResult, operations);
    }

    /** There is room for all results; reasons of failures are cut off where many are long. */
    static String encodeOutcomes(List<OperationOutcome> outcomes, int longestResult) {
        StringBuilder out = new StringBuilder();
        outcomes.forEach(one -> append(out, one.encode()));
        if (out.length() > ROOM) {
            out.setLength(0);
            outcomes.forEach(one -> append(out, one.encode(longestResult)));
        }
        return out.toString();
    }

    /** Reads what {@link #encodeOutcomes} wrote; an {@link IllegalArgumentException} if it is something else. */
    static List<OperationOutcome> outcomes(String text) {
        Reader in = new Reader(SharedResult.unmark(text));
        List<OperationOutcome> outcomes = new ArrayList<>();
        while (in.hasMore()) {
            outcomes.add(OperationOutcome.parse(in.text()));
        }
        return outcomes;
    }

    private static void append(StringBuilder out, String text) {
        out.append(text.length()).append(':').append(text);
    }

    private static final class Reader {
        private final String text;
        private int next;

        Reader(String text) {
            this.text = text;
        }

        boolean hasMore() {
            return next < text.length();
        }

        String word() {
            int end = text.indexOf(':', next);
            if (end < 0) {
                throw new IllegalArgumentException("The work of a claim cannot be read. at=" + next);
            }
            String word = text.substring(next, end);
            next = end + 1;
            return word;
        }

        long number() {
            long number = Long.parseLong(word());
            if (number < 0) {
                throw new IllegalArgumentException("The work of a claim contains a negative number. at=" + next);
            }
            return number;
        }

        String text() {
            long length = number();
            if (length > text.length() - next) {
                throw new IllegalArgumentException("The work of a claim is truncated. at=" + next);
            }
            int from = next;
            next += (int) length;
            return text.substring(from, next);
        }
    }
}
