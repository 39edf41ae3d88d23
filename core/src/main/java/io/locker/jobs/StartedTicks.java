package io.locker.jobs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ticks for which a job has started, as sorted ranges of epoch milliseconds. The latest tick alone would not do:
 * one from a clock that was far ahead would suppress all ticks until that date.
 *
 * <pre>
 * locker ticks/1 FIRST,LAST,NEXT FIRST,LAST,NEXT ...
 * </pre>
 *
 * <p>A range grows by the tick that its last run announced as the next one, and any other tick begins a new range.
 * Surplus ranges are joined and never dropped, so no tick starts twice.
 */
final class StartedTicks {
    static final int MAX_RANGES = 32;

    private static final String HEADER = JobRecordKind.TICKS.header();

    private final List<Range> ranges = new ArrayList<>();

    private record Range(long first, long last, long next) {}

    boolean contains(long tick) {
        return endOfRangeWith(tick).isPresent();
    }

    /** Returns the last tick of the range that contains the given one. */
    Optional<Long> endOfRangeWith(long tick) {
        return ranges.stream()
                .filter(range -> range.first <= tick && tick <= range.last)
                .map(Range::last)
                .findFirst();
    }

    /** Adds a tick that is not contained yet. */
    void add(long tick, long next) {
        int at = (int) ranges.stream().filter(range -> range.last < tick).count();
        ranges.add(at, new Range(tick, tick, next));
        if (at > 0 && ranges.get(at - 1).next == tick) {
            closeGapAfter(at - 1);
        }
        while (ranges.size() > MAX_RANGES) {
            closeGapAfter(smallestEarlyGap());
        }
    }

    /** A late gap may still get its tick from a slow clock, and a large one may lie between today and a wrong date. */
    private int smallestEarlyGap() {
        return IntStream.range(0, MAX_RANGES / 2)
                .boxed()
                .min(Comparator.comparingLong(at -> ranges.get(at + 1).first - ranges.get(at).last))
                .orElseThrow();
    }

    private void closeGapAfter(int at) {
        Range later = ranges.remove(at + 1);
        ranges.set(at, new Range(ranges.get(at).first, later.last, later.next));
    }

    String encode() {
        return ranges.stream()
                .map(range -> range.first + "," + range.last + "," + range.next)
                .collect(Collectors.joining(" ", HEADER, ""));
    }

    /** Returns empty if the text is not such a record. */
    static Optional<StartedTicks> decode(String text) {
        if (!text.startsWith(HEADER)) {
            return Optional.empty();
        }
        StartedTicks ticks = new StartedTicks();
        try {
            for (String range : text.substring(HEADER.length()).split(" ", -1)) {
                long[] fields = Stream.of(range.split(",", -1))
                        .mapToLong(Long::parseLong)
                        .toArray();
                if (fields.length != 3) {
                    return Optional.empty();
                }
                ticks.ranges.add(new Range(fields[0], fields[1], fields[2]));
            }
        } catch (NumberFormatException malformed) {
            return Optional.empty();
        }
        return Optional.of(ticks);
    }
}
