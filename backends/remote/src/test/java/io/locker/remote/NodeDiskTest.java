package io.locker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.remote.ClusterAdminClient.Disk;
import io.locker.remote.ClusterAdminClient.Health;
import io.locker.remote.ClusterAdminClient.Node;
import io.locker.remote.ClusterAdminClient.NodeStatus;
import io.locker.remote.ClusterAdminClient.Role;
import io.locker.remote.ClusterAdminClient.Space;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import java.time.Clock;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the disk of one follower affects the answers about a cluster of three. */
final class NodeDiskTest {
    private static final Disk SOUND = new Disk("ext4", 0);

    private final Checkup checkup = new Checkup(Clock.systemUTC());

    private static NodeStatus status(Disk disk) {
        return new NodeStatus("host", Optional.empty(), "", "", new Space(50, 100, 0, 0, disk));
    }

    private Health examine(Disk disk, long lag) {
        Health health = new Health(List.of(
                new Node("a", status(SOUND), Role.SERVES, true, OptionalLong.of(0)),
                new Node("b", status(disk), Role.FOLLOWS, true, OptionalLong.of(lag)),
                new Node("c", status(SOUND), Role.FOLLOWS, true, OptionalLong.of(0))));
        checkup.claim(Question.RESTART, Question.MEMBER_LOSS);
        RemoteExaminer.examineMembers(health, () -> Set.of("a", "b", "c"), checkup);
        RemoteExaminer.examineData(health, checkup);
        return health;
    }

    @ParameterizedTest
    @CsvSource({"xfs,SOUND", "NTFS,SOUND", "tmpfs,FINDING", "ramfs,FINDING", "overlay,NOT_CHECKED", "'',NOT_CHECKED"})
    void theFileSystemDecidesTheRestartButNotTheHealth(String type, Status expected) {
        assertThat(examine(new Disk(type, 0), 0).isHealthy()).isTrue();
        assertThat(checkup.answer(Question.RESTART).status()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"4999,0,SOUND", "5000,0,FINDING", "0,7,NOT_CHECKED"})
    void aMemberCountsOnlyIfItConfirmsWrites(long fsyncMillis, long lag, Status expected) {
        assertThat(examine(new Disk("ext4", fsyncMillis), lag).isHealthy()).isEqualTo(expected == Status.SOUND);
        assertThat(checkup.answer(Question.MEMBER_LOSS).status()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0,false", "3 2,false", "3 900 0,false", "3 900 5000,true"})
    void aWriteIsWatchedUntilItEndsOrHangs(String ages, boolean hangs) {
        Iterator<NodeStatus> responses = Stream.of(ages.split(" "))
                .map(age -> status(new Disk("ext4", Long.parseLong(age))))
                .iterator();

        assertThat(ClusterAdminClient.afterFsync(responses::next).space().disk().hangs())
                .isEqualTo(hangs);
        assertThat(responses).isExhausted();
    }
}
