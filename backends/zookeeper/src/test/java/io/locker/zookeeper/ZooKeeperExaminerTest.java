package io.locker.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testkit.server.TestServers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} finds on a real ZooKeeper. */
@Tag("ci")
final class ZooKeeperExaminerTest {
    private static Examination examine(String address, Duration ahead) {
        return Examination.of(new ZooKeeperBackendProvider(), address, ahead);
    }

    @Test
    void aWrongClockIsFoundAndNothingElse() {
        try (ZooKeeperTestStore store = ZooKeeperTestStore.shared()) {
            assertThat(examine(store.address(), Duration.ZERO).isSetUp()).isFalse();
            ZooKeeperTestStore.open(store.address(), Await.SOON).close();

            Examination sound = examine(store.address(), Duration.ZERO);
            assertThat(sound.isSetUp()).isTrue();
            assertThat(sound.findings()).isEmpty();
            assertThat(sound.checks(Status.SOUND)).contains(Check.VERSION, Check.REPLICATION, Check.CLOCK);
            assertThat(examine(store.address(), Duration.ofHours(1)).checks(Status.FINDING))
                    .containsExactly(Check.CLOCK);
        }
    }

    @Test
    void aServerThatIsDownIsFound() {
        try (ZooKeeperTestStore store = ZooKeeperTestStore.shared()) {
            String down = "127.0.0.1:" + TestServers.freePort();

            assertThat(examine(store.address().replace("//", "//" + down + ","), Duration.ZERO)
                            .findings())
                    .singleElement()
                    .asString()
                    .startsWith("REPLICATION PROGRESS")
                    .contains(down);
        }
    }
}
