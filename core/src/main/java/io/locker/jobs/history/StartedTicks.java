package io.locker.jobs.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
 *
 * <p>The last entry may name the latest claim, as {@code 2^63-1,2^62+TICK,TOKEN}. That is the form of an empty range
 * after all ticks.
 *
 * <p>Joining two ranges closes the gap between them, so a tick in that gap is skipped.
 *
 * <p>With only the last few ticks, a clock that is behind could repeat older ones.
 */
public final class StartedTicks {
    static final int MAX_RANGES = 32;

    private static final String HEADER = JobRecordKind.TICKS.header();

    private static final long CLAIM_OFFSET = 1L << 62;

    private final List<Range> ranges = new ArrayList<>();
    private @Nullable Claim claim;

    /** The taking of a tick, and the token with which its claimant held the job's lock. */
    public record Claim(long tick, long token) {}

    private record Range(long first, long last, long next) {}

    public boolean contains(long tick) {
        return endOfRangeWith(tick).isPresent();
    }

    /** Returns the last tick of the range that contains the given one. */
    public Optional<Long> endOfRangeWith(long tick) {
        return ranges.stream()
                .filter(range -> range.first <= tick && tick <= range.last)
                .map(Range::last)
                .findFirst();
    }

    public Optional<Claim> latestClaim() {
        return Optional.ofNullable(claim);
    }

    Optional<Claim> claimOf(long tick) {
        return latestClaim().filter(latest -> latest.tick == tick);
    }

    public void setLatestClaim(Claim latest) {
        claim = latest;
    }

    /** Removes a tick whose work has not begun, with its claim. */
    public void remove(long tick) {
        List<Range> before = List.copyOf(ranges);
        ranges.clear();
        for (Range range : before) {
            if (range.first < tick) {
                ranges.add(range.last < tick ? range : new Range(range.first, tick - 1, tick));
            }
            if (range.last > tick) {
                ranges.add(range.first > tick ? range : new Range(tick + 1, range.last, range.next));
            }
        }
        if (claimOf(tick).isPresent()) {
            claim = null;
        }
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Adds a tick that is not contained yet. */
    public void add(long tick, long next) {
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

    public String encode() {
        Optional<Range> last =
                latestClaim().map(latest -> new Range(Long.MAX_VALUE, CLAIM_OFFSET + latest.tick, latest.token));
        return Stream.concat(ranges.stream(), last.stream())
                .map(range -> range.first + "," + range.last + "," + range.next)
                .collect(Collectors.joining(" ", HEADER, ""));
    }

    /** Returns empty if the text is not such a record. */
    public static Optional<StartedTicks> decode(String text) {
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
                if (fields[0] == Long.MAX_VALUE && fields[1] < Long.MAX_VALUE) {
                    ticks.claim = new Claim(fields[1] - CLAIM_OFFSET, fields[2]);
                } else {
                    ticks.ranges.add(new Range(fields[0], fields[1], fields[2]));
                }
            }
        } catch (NumberFormatException malformed) {
            return Optional.empty();
        }
        return Optional.of(ticks);
    }
}
