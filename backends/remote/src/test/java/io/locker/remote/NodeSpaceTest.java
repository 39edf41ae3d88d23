package io.locker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.remote.ClusterAdminClient.Disk;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.NodeStatus;
import io.locker.remote.ClusterAdminClient.Role;
import io.locker.remote.ClusterAdminClient.Space;
import io.locker.spi.Checkup;
import io.locker.spi.Question;
import java.time.Clock;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** How the space that a node reports is judged. */
final class NodeSpaceTest {
    @ParameterizedTest
    @CsvSource({
        "50,100,89,100,SOUND,true",
        "50,100,90,100,FINDING,true",
        "0,100,0,100,FINDING,false",
        "0,0,0,0,NOT_CHECKED,true"
    })
    void aFullDiskOrTableIsAFindingAndAnOlderNodeStaysHealthy(ArgumentsAccessor row) {
        long[] bytes = row.toList().stream()
                .limit(4)
                .mapToLong(cell -> Long.parseLong(String.valueOf(cell)))
                .toArray();
        NodeStatus status = new NodeStatus(
                "a", Optional.empty(), "", "", new Space(bytes[0], bytes[1], bytes[2], bytes[3], new Disk("", 0)));
        Node node = new Node("a", status, Role.SERVES, true, OptionalLong.of(0));
        Checkup checkup = new Checkup(Clock.systemUTC());
        checkup.claim(Question.SPACE);

        RemoteExaminer.examineSpace(node, checkup);

        assertThat(checkup.answer(Question.SPACE).status().name()).isEqualTo(row.getString(4));
        assertThat(node.isHealthy()).isEqualTo(row.getBoolean(5));
    }
}
