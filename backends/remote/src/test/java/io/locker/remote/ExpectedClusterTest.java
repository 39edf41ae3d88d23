package io.locker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.internal.hosts.HostAddress;
import io.locker.spi.BackendUri;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which leaders a running client accepts. */
final class ExpectedClusterTest {
    private final RemoteAddress address = RemoteAddress.of(BackendUri.parse("locker://a,b,c"));

    /** Reads the nodes' ids. A dash is a silent node, and a plus marks a node whose leader has the id. */
    private ClusterIdSurvey survey(String reports) {
        ClusterIdSurvey survey = new ClusterIdSurvey(address);
        String[] ids = reports.split(" ", -1);
        for (int i = 0; i < ids.length; i++) {
            if (!ids[i].equals("-")) {
                survey.add(
                        HostAddress.of(address.nodes().get(i)),
                        new NodeCluster(ids[i].replace("+", ""), ids[i].endsWith("+")));
            }
        }
        return survey;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "its own beside a stale name, own, other own own, true",
        "a stale name, other, other own own, false",
        "a stale name during an outage, other, other - -, false",
        "an unlisted node during an outage, restored-1, - - -, false",
        "a cluster that lost all data, other, other other -, true",
        "a single restored node, restored-1, restored-1 - -, true",
        "a restored copy beside its own, restored-1, restored-1 own -, false",
        "a member that was rolled back, '', - own own, true",
        "an older cluster, '', - own+ own, false"
    })
    void aClientLeavesItsClusterOnlyForASuccessor(String what, String leaderId, String reports, boolean accepted) {
        ExpectedCluster cluster = new ExpectedCluster();
        cluster.accept("own", survey("own own own"));

        assertThat(cluster.objection(address.nodes().get(0), leaderId, survey(reports))
                        .isEmpty())
                .as(what)
                .isEqualTo(accepted);
    }
}
