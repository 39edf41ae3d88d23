package io.locker.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.server.log.LogStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ClusterEventLogTest {
    private static final String MEMBERS = "INFO The list of cluster members was updated. members=a,b,c";

    private final List<String> lines = new ArrayList<>();
    private final ClusterEventLog log = new ClusterEventLog((level, line) -> lines.add(level + " " + line), false);

    private void poll(int times, @Nullable String leader, String... responding) {
        LogStatus.Term term = new LogStatus.Term(1, Optional.ofNullable(leader));
        for (int i = 0; i < times; i++) {
            log.observe(
                    new LogStatus("a", term, List.of("b", "a", "c"), new LogStatus.Progress(0, true), Optional.empty()),
                    List.of(responding));
        }
    }

    @Test
    void aMemberIsLoggedOnceWhenItFailsAndOnceWhenItRecovers() {
        poll(100, "a", "a", "b");
        assertThat(log.unreachable()).isOne();
        poll(100, "a", "a", "b", "c");

        assertThat(log.unreachable()).isZero();
        assertThat(lines)
                .containsExactly(
                        MEMBERS,
                        "WARNING A member is not responding. node=c",
                        "INFO A member is responding again. node=c");
    }

    @Test
    void shortPausesAndElectionsGetNoWarning() {
        poll(ClusterEventLog.POLLS_BEFORE_WARNING - 1, "a", "a", "b");
        poll(1, "a", "a", "b", "c");
        poll(ClusterEventLog.POLLS_BEFORE_WARNING - 1, null);
        poll(100, "b");

        assertThat(lines).containsExactly(MEMBERS);
    }

    private static List<String> warnings(boolean foundsAlone, String... members) {
        List<String> said = new ArrayList<>();
        LogStatus.Term term = new LogStatus.Term(1, Optional.of(members[0]));
        new ClusterEventLog((level, line) -> said.add(line), foundsAlone)
                .observe(
                        new LogStatus(
                                members[0], term, List.of(members), new LogStatus.Progress(0, true), Optional.empty()),
                        List.of(members));
        return said.subList(1, said.size());
    }

    @Test
    void aSingleFounderIsWarnedWhenTheClusterHasGrown() {
        assertThat(warnings(true, "a")).isEmpty();
        assertThat(warnings(false, "a", "b")).isEmpty();
        assertThat(warnings(true, "a", "b")).singleElement().asString().contains("all nodes in --nodes");
    }

    @Test
    void aMissingLeaderGetsOneWarning() {
        poll(100, null);

        assertThat(lines).hasSize(2).last().asString().startsWith("WARNING No leader is known");
    }
}
