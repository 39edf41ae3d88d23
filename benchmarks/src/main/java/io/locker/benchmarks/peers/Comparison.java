package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import java.util.List;
import java.util.stream.Stream;

/**
 * One of Locker's backends, and what it is compared with.
 *
 * @param ours the backend
 * @param peer a library that a program could use instead, or the baseline
 */
record Comparison(Entrant ours, Entrant peer) {
    static final List<Comparison> WITH_PEERS = Stream.of(
                    Competitor.REDISSON_FENCED,
                    Competitor.SPRING_REDIS_PUBSUB,
                    Competitor.SPRING_JDBC,
                    Competitor.PG_ADVISORY,
                    Competitor.SPRING_MYSQL,
                    Competitor.JETCD,
                    Competitor.CURATOR,
                    Competitor.LOCKER_SERVER,
                    Competitor.SPRING_H2,
                    Competitor.SHEDLOCK_MONGODB,
                    Competitor.SHEDLOCK_DYNAMODB)
            .map(each -> new Comparison(
                    Entrant.of(Competitor.lockerOn(each.backend())),
                    Entrant.of(each == Competitor.LOCKER_SERVER ? Competitor.CURATOR : each)))
            .toList();

    static final List<Comparison> WITH_BASELINE = competitors().stream()
            .map(Entrant::of)
            .filter(Entrant::isLocker)
            .map(ours -> new Comparison(ours, new Entrant(ours.competitor(), true)))
            .toList();

    /** Which side is faster in every round. */
    enum Winner {
        LOCKER,
        PEER,
        NONE
    }

    /** Returns the competitors of all comparisons, and Kubernetes, which has no peer. */
    static List<Competitor> competitors() {
        Stream<Competitor> compared = WITH_PEERS.stream()
                .flatMap(comparison -> Stream.of(comparison.ours.competitor(), comparison.peer.competitor()));
        return Stream.concat(compared, Stream.of(Competitor.LOCKER_KUBERNETES))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the comparisons of which both sides have figures or have failed. */
    static List<Comparison> measured(List<Comparison> comparisons, EverydayResults results) {
        return comparisons.stream()
                .filter(comparison -> results.entrants().containsAll(List.of(comparison.ours, comparison.peer)))
                .toList();
    }

    boolean hasFailed(EverydayResults results) {
        return results.hasFailed(ours) || results.hasFailed(peer);
    }

    boolean isOfOneRun(EverydayResults results) {
        return results.run(ours).equals(results.run(peer));
    }

    /** Returns how many times as fast as the peer Locker is, or NaN. For turns, the shorter gap is the faster. */
    double speedup(EverydayResults results, Scenario scenario) {
        return speed(results, ours, scenario).median()
                / speed(results, peer, scenario).median();
    }

    Winner winner(EverydayResults results, Scenario scenario) {
        return winner(results, speed(results, ours, scenario), speed(results, peer, scenario));
    }

    /** Compares two speeds. It names no winner between two runs, because the machine may have been faster in one. */
    Winner winner(EverydayResults results, MedianAndRange locker, MedianAndRange other) {
        if (!isOfOneRun(results)) {
            return Winner.NONE;
        }
        return locker.isAbove(other) ? Winner.LOCKER : other.isAbove(locker) ? Winner.PEER : Winner.NONE;
    }

    private static MedianAndRange speed(EverydayResults results, Entrant entrant, Scenario scenario) {
        if (scenario != Scenario.TURNS) {
            return results.get(entrant, scenario, Figure.RATE);
        }
        return results.get(entrant, scenario, Figure.GAP_MILLIS).inverse();
    }

    static String format(double speedup) {
        return Report.format(speedup < 10 ? "%.2f" : "%.0f", speedup);
    }

    /** Returns the names of both sides in Markdown. */
    String label() {
        return ours.label() + " / " + peer.label();
    }
}
