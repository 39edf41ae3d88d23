package io.locker.benchmarks.peers;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One of Locker's backends, and a library that a program could use instead.
 *
 * @param ours the backend
 * @param peer the library
 */
record Comparison(ComparedLibrary ours, ComparedLibrary peer) {

    /** What the everyday benchmark compares. */
    static final List<Comparison> ALL = List.of(
            new Comparison(ComparedLibrary.LOCKER_REDIS, ComparedLibrary.REDISSON_FENCED),
            new Comparison(ComparedLibrary.LOCKER_REDIS, ComparedLibrary.SPRING_REDIS_PUBSUB),
            new Comparison(ComparedLibrary.LOCKER_POSTGRESQL, ComparedLibrary.SPRING_JDBC),
            new Comparison(ComparedLibrary.LOCKER_POSTGRESQL, ComparedLibrary.PG_ADVISORY),
            new Comparison(ComparedLibrary.LOCKER_MYSQL, ComparedLibrary.SPRING_MYSQL),
            new Comparison(ComparedLibrary.LOCKER_ETCD, ComparedLibrary.JETCD),
            new Comparison(ComparedLibrary.LOCKER_ZOOKEEPER, ComparedLibrary.CURATOR),
            new Comparison(ComparedLibrary.LOCKER_SERVER, ComparedLibrary.CURATOR));

    /** Returns the libraries of all comparisons. */
    static List<ComparedLibrary> libraries() {
        return ALL.stream()
                .flatMap(comparison -> Stream.of(comparison.ours, comparison.peer))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the comparisons of which both sides have figures or have failed. */
    static List<Comparison> measuredIn(EverydayResults results) {
        return ALL.stream()
                .filter(comparison -> results.libraries().containsAll(List.of(comparison.ours, comparison.peer)))
                .toList();
    }

    boolean hasFailed(EverydayResults results) {
        return results.hasFailed(ours) || results.hasFailed(peer);
    }

    /** Returns how many times as fast as the peer Locker is, or NaN. For turns, the shorter gap is the faster. */
    double speedup(EverydayResults results, Workload workload, Network network) {
        return workload == Workload.TURNS
                ? results.get(peer, workload, network, Figure.GAP_MILLIS)
                        / results.get(ours, workload, network, Figure.GAP_MILLIS)
                : results.get(ours, workload, network, Figure.RATE) / results.get(peer, workload, network, Figure.RATE);
    }

    /** Says whether a speedup is shown as less than 1. */
    static boolean peerWins(double speedup) {
        return speedup < 0.995;
    }

    static String format(double speedup) {
        return String.format(Locale.ROOT, speedup < 10 ? "%.2f" : "%.0f", speedup);
    }

    /** Returns the names of both sides in Markdown. */
    String label() {
        return ours.label() + " / " + peer.label();
    }
}
