package io.locker.server;

import io.locker.server.log.LogStatus;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Logs each change in the polled cluster status once: the members, which of them respond, and a missing leader. */
final class ClusterEventLog {
    /** An election or a garbage collection pause lasts fewer consecutive polls than this, and causes no warning. */
    static final int POLLS_BEFORE_WARNING = 6;

    private final BiConsumer<Level, String> out;
    private final Map<String, Long> silentPolls = new HashMap<>();
    private final boolean foundsAlone;
    private List<String> members = List.of();
    private long leaderlessPolls;

    /**
     * Creates a log with no previous status.
     *
     * @param foundsAlone whether the node would create a new cluster by itself if its data directory were empty
     */
    ClusterEventLog(BiConsumer<Level, String> out, boolean foundsAlone) {
        this.out = out;
        this.foundsAlone = foundsAlone;
    }

    /** Processes the result of one poll; {@code responding} is empty unless this node is the leader. */
    void observe(LogStatus status, List<String> responding) {
        List<String> sorted = status.members().stream().distinct().sorted().toList();
        if (!sorted.isEmpty() && !sorted.equals(members)) {
            members = sorted;
            out.accept(Level.INFO, "The list of cluster members was updated. members=" + String.join(",", members));
            warnOfSettings();
        }
        // A node that is waiting to join the cluster logs its own warning.
        leaderlessPolls = status.leader().isEmpty() && status.waitsFor().isEmpty() ? leaderlessPolls + 1 : 0;
        if (leaderlessPolls == POLLS_BEFORE_WARNING) {
            out.accept(
                    Level.WARNING,
                    "No leader is known; a majority of the members must be running and able to reach each other."
                            + " members=" + String.join(",", members));
        }
        if (responding.isEmpty()) {
            silentPolls.clear();
        } else {
            silentPolls.keySet().retainAll(members);
            members.forEach(member -> observeMember(member, responding.contains(member)));
        }
    }

    /**
     * Only warns: the setting is harmless until the node loses its disk, and refusing it would stop a working cluster.
     */
    private void warnOfSettings() {
        if (members.size() > 1 && foundsAlone) {
            out.accept(
                    Level.WARNING,
                    "--nodes lists only this node, which could therefore create a second cluster if it lost its disk."
                            + " Restart the node with all nodes in --nodes.");
        }
    }

    private void observeMember(String member, boolean responds) {
        long before = silentPolls.getOrDefault(member, 0L);
        silentPolls.put(member, responds ? 0 : before + 1);
        if (responds && before >= POLLS_BEFORE_WARNING) {
            out.accept(Level.INFO, "A member is responding again. node=" + member);
        } else if (!responds && before + 1 == POLLS_BEFORE_WARNING) {
            out.accept(Level.WARNING, "A member is not responding. node=" + member);
        }
    }

    /** Returns the number of members that were reported as unresponsive and have not recovered. */
    int unreachable() {
        return (int) silentPolls.values().stream()
                .filter(polls -> polls >= POLLS_BEFORE_WARNING)
                .count();
    }
}
