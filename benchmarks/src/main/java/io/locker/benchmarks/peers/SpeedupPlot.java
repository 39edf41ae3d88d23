package io.locker.benchmarks.peers;

import java.util.List;
import java.util.Locale;

/**
 * Draws Locker's speed relative to each peer as SVG: a panel for each workload, and a bar for each network.
 *
 * <p>The colours follow the reader's colour scheme. The picture has its own background, so it is also readable on a
 * page of the other scheme.
 */
final class SpeedupPlot {
    private static final int LABELS = 290;
    private static final int PANEL = 220;
    private static final int TOP = 108;
    private static final int ROW = 38;
    private static final int BAR = 13;
    private static final int PIXELS_PER_DOUBLING = 24;
    /** Longer bars are cut, and still show their figure. */
    private static final int DOUBLINGS = 4;

    private static final List<String> TITLES =
            List.of("New names, 1 thread", "New names, 16 threads", "Turns of 4 processes");
    private static final String STYLE = """
            <style>
            text { font: 13px sans-serif; fill: #1f2328 }
            .title { font-weight: bold } .small { font-size: 11px }
            .paper { fill: #ffffff } .stripe { fill: #f0f2f5 } .axis { stroke: #59636e }
            .locker { fill: #0969da } .peer { fill: #bc4c00 } .key { fill: #59636e } .delayed { opacity: 0.55 }
            @media (prefers-color-scheme: dark) {
              text { fill: #e6edf3 }
              .paper { fill: #0d1117 } .stripe { fill: #1a2029 } .axis { stroke: #9198a1 }
              .locker { fill: #58a6ff } .peer { fill: #f0883e } .key { fill: #c3c9d0 }
            }
            </style>
            """;

    private final EverydayResults results;
    private final List<Comparison> comparisons;
    private final StringBuilder svg = new StringBuilder();

    private SpeedupPlot(EverydayResults results) {
        this.results = results;
        comparisons = Comparison.measuredIn(results);
    }

    static String svg(EverydayResults results) {
        return new SpeedupPlot(results).draw();
    }

    private String draw() {
        int width = LABELS + TITLES.size() * PANEL + 10;
        int bottom = TOP + comparisons.size() * ROW;
        svg.append(String.format(
                        Locale.ROOT,
                        "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' viewBox='0 0 %1$d %2$d'>\n",
                        width,
                        bottom + 12))
                .append(STYLE);
        rectangle("paper", 0, 0, width, bottom + 12);
        text("title", "start", 12, 24, "Locker's speed divided by the peer's (logarithmic)");
        key("locker", 12, "Locker is faster");
        key("peer", 162, "the peer is faster");
        key("key", 362, "upper bar: loopback");
        key("key delayed", 542, "lower bar: " + Network.DELAY.toMillis() + " ms of added round trip");
        for (int row = 0; row < comparisons.size(); row++) {
            if (row % 2 == 0) {
                rectangle("stripe", 0, TOP + row * ROW, width, ROW);
            }
            text(
                    "",
                    "start",
                    12,
                    TOP + row * ROW + 23,
                    comparisons.get(row).label().replace("`", ""));
        }
        List<Workload> workloads = List.of(Workload.values());
        for (int panel = 0; panel < workloads.size(); panel++) {
            int axis = LABELS + panel * PANEL + PANEL / 2;
            text("title", "middle", axis, TOP - 24, TITLES.get(panel));
            text("small", "middle", axis, TOP - 6, "1");
            bars(workloads.get(panel), axis);
            svg.append("<path class='axis' d='M" + axis + " " + TOP + "V" + bottom + "'/>\n");
        }
        return svg.append("</svg>\n").toString();
    }

    private void bars(Workload workload, int axis) {
        for (int row = 0; row < comparisons.size(); row++) {
            int y = TOP + row * ROW + 5;
            if (comparisons.get(row).hasFailed(results)) {
                text("small", "start", axis + 5, y + 18, EverydayTables.FAILED);
            }
            bar(comparisons.get(row).speedup(results, workload, Network.LOOPBACK), "", axis, y);
            bar(comparisons.get(row).speedup(results, workload, Network.DELAYED), " delayed", axis, y + BAR + 2);
        }
    }

    /** The figure stands on the empty side of the axis, where no bar can reach it. */
    private void bar(double speedup, String style, int axis, int y) {
        if (!Double.isFinite(speedup)) {
            return;
        }
        double doublings = Math.min(DOUBLINGS, Math.abs(Math.log(speedup) / Math.log(2)));
        int length = (int) Math.round(doublings * PIXELS_PER_DOUBLING);
        boolean behind = Comparison.peerWins(speedup);
        rectangle((behind ? "peer" : "locker") + style, behind ? axis - length : axis, y, length, BAR);
        text("small", behind ? "start" : "end", axis + (behind ? 5 : -5), y + BAR - 2, Comparison.format(speedup));
    }

    private void key(String style, int x, String meaning) {
        rectangle(style, x, 38, 18, BAR);
        text("", "start", x + 24, 49, meaning);
    }

    private void rectangle(String style, int x, int y, int width, int height) {
        svg.append(String.format(
                Locale.ROOT, "<rect class='%s' x='%d' y='%d' width='%d' height='%d'/>\n", style, x, y, width, height));
    }

    private void text(String style, String anchor, int x, int y, String text) {
        svg.append(String.format(
                Locale.ROOT, "<text class='%s' text-anchor='%s' x='%d' y='%d'>%s</text>\n", style, anchor, x, y, text));
    }
}
