package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.Competitor;
import java.util.Comparator;
import java.util.Locale;

/**
 * A competitor in the everyday benchmark.
 *
 * @param competitor the library
 * @param baseline whether it is Locker from the class path of another release
 */
record Entrant(Competitor competitor, boolean baseline) implements Comparable<Entrant> {
    private static final String BASELINE = "@baseline";

    static Entrant of(Competitor competitor) {
        return new Entrant(competitor, false);
    }

    /** Reads what {@link #title} returned. */
    static Entrant parse(String title) {
        String name = title.replace(BASELINE, "").toUpperCase(Locale.ROOT).replace('-', '_');
        return new Entrant(Competitor.valueOf(name), title.endsWith(BASELINE));
    }

    Backend backend() {
        return competitor.backend();
    }

    boolean isLocker() {
        return competitor == Competitor.lockerOn(backend());
    }

    String title() {
        return competitor.title() + (baseline ? BASELINE : "");
    }

    String label() {
        return baseline ? "baseline" : competitor.label();
    }

    @Override
    public int compareTo(Entrant other) {
        return Comparator.comparing(Entrant::competitor)
                .thenComparing(Entrant::baseline)
                .compare(this, other);
    }
}
