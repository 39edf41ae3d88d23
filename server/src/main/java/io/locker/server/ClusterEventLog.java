package io.locker.server;

import io.locker.server.log.LogStatus;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Turns repeated looks at the cluster into one log line for each change: members, who answers, a missing leader. */
final class ClusterEventLog {
    /**
     * An election or a pause of the garbage collector is over before so many looks in a row, and is worth no warning.
     */
    static final int LOOKS_BEFORE_WARNING = 6;

    private final BiConsumer<Level, String> out;
    private final Map<String, Long> silentLooks = new HashMap<>();
    private final boolean foundsAlone;
    private List<String> members = List.of();
    private long leaderlessLooks;

    /**
     * Makes a log that has seen nothing.
     *
     * @param foundsAlone whether the node would begin a new cluster by itself if its data directory were empty
     */
    ClusterEventLog(BiConsumer<Level, String> out, boolean foundsAlone) {
        this.out = out;
        this.foundsAlone = foundsAlone;
    }

    /** Takes one look; {@code responding} is empty unless this node leads. */
    void observe(LogStatus status, List<String> responding) {
        List<String> sorted = status.members().stream().distinct().sorted().toList();
        if (!sorted.isEmpty() && !sorted.equals(members)) {
            members = sorted;
            out.accept(Level.INFO, "The list of cluster members was updated. members=" + String.join(",", members));
            warnOfSettings();
        }
        // A node that waits to be taken in says so itself.
        leaderlessLooks = status.leader().isEmpty() && status.waitsFor().isEmpty() ? leaderlessLooks + 1 : 0;
        if (leaderlessLooks == LOOKS_BEFORE_WARNING) {
            out.accept(
                    Level.WARNING,
                    "No leader is known; a majority of the members must be running and able to reach each other."
                            + " members=" + String.join(",", members));
        }
        if (responding.isEmpty()) {
            silentLooks.clear();
        } else {
            silentLooks.keySet().retainAll(members);
            members.forEach(member -> observeMember(member, responding.contains(member)));
        }
    }

    /** The setting works until the node loses its disk. To refuse it would stop a cluster that serves. */
    private void warnOfSettings() {
        if (members.size() > 1 && foundsAlone) {
            out.accept(
                    Level.WARNING,
                    "--nodes lists only this node, which could therefore create a second cluster if it lost its disk."
                            + " Restart the node with all nodes in --nodes.");
        }
    }

    private void observeMember(String member, boolean responds) {
        long before = silentLooks.getOrDefault(member, 0L);
        silentLooks.put(member, responds ? 0 : before + 1);
        if (responds && before >= LOOKS_BEFORE_WARNING) {
            out.accept(Level.INFO, "A member is responding again. node=" + member);
        } else if (!responds && before + 1 == LOOKS_BEFORE_WARNING) {
            out.accept(Level.WARNING, "A member is not responding. node=" + member);
        }
    }

    /** Returns how many members were reported as not answering, and are not back. */
    int unreachable() {
        return (int) silentLooks.values().stream()
                .filter(looks -> looks >= LOOKS_BEFORE_WARNING)
                .count();
    }
}
