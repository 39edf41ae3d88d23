package io.locker.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.testkit.Examination;
import io.locker.testkit.server.EtcdLaunchConfig;
import io.locker.testkit.server.TestServer;
import io.locker.testkit.server.TestServers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code locker doctor} finds on a real etcd. */
@Tag("ci")
final class EtcdExaminerTest {
    @Test
    void anAlarmIsFoundAndNothingElse() {
        try (TestServer server = TestServers.own(EtcdLaunchConfig.PLAIN);
                EtcdTestStore store = new EtcdTestStore(server.url())) {
            Examination before = Examination.of(new EtcdBackendProvider(), store.address());
            assertThat(before.findings()).isEmpty();
            assertThat(before.checks(Status.SOUND)).contains(Check.VERSION, Check.CAPACITY);
            assertThat(before.checks(Status.NOT_CHECKED)).containsExactly(Check.DURABILITY);

            store.administer("Maintenance/Alarm", 1L, 1L, 1L); // activates NOSPACE for member 1

            assertThat(Examination.of(new EtcdBackendProvider(), store.address())
                            .findings())
                    .singleElement()
                    .asString()
                    .startsWith("CAPACITY PROGRESS")
                    .contains("NOSPACE");
        }
    }
}
