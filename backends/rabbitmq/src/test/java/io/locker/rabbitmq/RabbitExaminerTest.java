package io.locker.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spi.Check;
import io.locker.spi.Checkup.Status;
import io.locker.spi.Question;
import io.locker.testkit.Await;
import io.locker.testkit.Examination;
import io.locker.testsupport.health.HealthContract;
import io.locker.testsupport.health.Plants;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.ServerVersion;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code locker doctor} learns from a real RabbitMQ. */
@Tag("ci")
final class RabbitExaminerTest extends HealthContract {
    @Test
    @Plants(Question.MEMBER_LOSS)
    void theVersionAndTheNodesAreCheckedAndNoStreamIsCreated() {
        try (RabbitTestStream stream = RabbitTestStream.shared()) {
            assertThat(examine(stream.uri()).isSetUp()).isFalse();
            assertThat(examine(stream.uri()).isSetUp()).isFalse();
            RabbitTestStream.open(stream.uri(), Await.SOON).close();

            Examination examination = examine(stream.uri());

            assertThat(examination.isSetUp()).isTrue();
            assertThat(examination.checks(Status.SOUND)).containsExactly(Check.CONNECTION, Check.VERSION);
            assertThat(examination.findings()).isEmpty();

            String down = "127.0.0.1:" + TestServers.freePort();
            assertThat(examine(stream.uri().replace("127.0.0.1", down + ",127.0.0.1"))
                            .findings())
                    .singleElement()
                    .asString()
                    .contains(down);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {3, 4})
    void whatWouldStopTheFirstLockIsFound(int version, @TempDir Path folder) throws Exception {
        String limit = "{'parameters':[{'vhost':'/','component':'vhost-limits','name':'limits',"
                + "'value':{'max-queues':1}}],";
        Path definitions = Files.writeString(
                folder.resolve("definitions.json"),
                limit.replace('\'', '"') + RabbitSecurityTest.definitions().substring(1));
        try (TestServer server = start(version, "load_definitions = " + definitions)) {
            RabbitTestStream unused = RabbitTestStream.on(server);
            assertThat(examine(unused.uri()).findings()).isEmpty();
            assertThat(examine(unused.uri().replace("guest:guest", "creator:" + RabbitSecurityTest.PASSWORD))
                            .checks(Status.FINDING))
                    .containsExactly(Check.RIGHTS, Check.RIGHTS);

            RabbitTestStream only = RabbitTestStream.on(server);
            RabbitTestStream.open(only.uri(), Await.SOON).close();

            assertThat(examine(only.uri()).findings()).isEmpty();
            for (String uri : List.of(unused.uri(), unused.withLongName().uri())) {
                assertThatThrownBy(() -> examine(uri)).hasMessageContaining("raise its limit on queues");
                assertThatThrownBy(() -> RabbitTestStream.open(uri, Await.SOON).close())
                        .hasMessageContaining("raise its limit on queues");
            }
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {3, 4})
    void aDiskAlarmIsFoundBeforeTheFirstUse(int version) {
        try (TestServer server = start(version, "disk_free_limit.absolute = 1000000GB")) {
            assertThat(awaitAnswer(server.url(), Question.SPACE, Status.FINDING))
                    .contains("low on disk");
        }
    }

    private static TestServer start(int version, String setting) {
        ServerVersion four = ServerVersion.RABBITMQ_4;
        return TestServers.own(
                version == 3
                        ? RabbitLaunchConfig.PLAIN.with(setting)
                        : new ServerVersion(
                                four.name(), four.program(), ((RabbitLaunchConfig) four.config()).with(setting)));
    }
}
