package io.locker.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code locker doctor} as a process. The tests of each backend plant its misconfigurations. */
@Tag("ci")
final class DoctorCommandTest extends CommandTest {
    @Test
    void aStoreIsCreatedOnlyOnRequest() {
        TestProcess looking = locker("doctor");
        assertThat(looking.exitCode()).as(looking::err).isEqualTo(looking.out().contains("FINDING") ? 1 : 0);
        assertThat(looking.out()).containsPattern("not checked +acquire .*--create");
        assertThat(directory.resolve("locks")).doesNotExist();

        TestProcess trying = locker("doctor", "--create", "--json");
        assertThat(trying.exitCode()).as(trying::err).isEqualTo(looking.exitCode());
        assertThat(trying.out()).contains("{\"check\":\"hand-over\",\"status\":\"sound\"");
    }

    @Test
    void anUnreachableServerIsAFindingWithoutThePassword() {
        TestProcess doctor =
                locker("doctor", "--at", "postgresql://app:hunter2@127.0.0.1:" + TestServers.freePort() + "/db");

        assertThat(doctor.exitCode()).as(doctor::err).isEqualTo(69);
        assertThat(doctor.out() + doctor.err())
                .startsWith("FINDING      connection")
                .doesNotContain("hunter2", "sound");
    }

    @Test
    void aPlainConnectionIsNamedAndAnIgnoredVariableGetsOneWarning() {
        List<String> command = new ArrayList<>(Installation.shared().command());
        String address = TestServers.shared(PostgresLaunchConfig.PLAIN).url() + "?schema=doctor_plain";
        command.addAll(List.of("doctor", "--create", "--at", address));

        TestProcess doctor = start(command, Map.of("PGSSLMODE", "require"), Redirect.PIPE);

        assertThat(doctor.exitCode()).as(doctor::err).isIn(0, 1);
        assertThat(doctor.out()).containsPattern("sound +connection .* encrypted=false");
        assertThat(doctor.err()).containsOnlyOnce("settings=[PGSSLMODE]");
    }

    @Test
    void aVariableThatTheAddressOverridesGetsNoWarning() {
        List<String> command = new ArrayList<>(Installation.shared().command());
        String address = TestServers.shared(PostgresLaunchConfig.PLAIN).url() + "?schema=unused&sslmode=disable";
        command.addAll(List.of("doctor", "--at", address));

        TestProcess doctor = start(command, Map.of("PGSSLMODE", "require"), Redirect.PIPE);

        assertThat(doctor.exitCode()).as(doctor::err).isIn(0, 1);
        assertThat(doctor.err()).doesNotContain("PGSSLMODE");
    }
}
