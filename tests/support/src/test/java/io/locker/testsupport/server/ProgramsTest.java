package io.locker.testsupport.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.opentest4j.TestAbortedException;

final class ProgramsTest {

    private static boolean hidden(String value, String kind) {
        return Programs.names(Map.of("LOCKER_TEST_HIDE", value), "LOCKER_TEST_HIDE", kind);
    }

    @Test
    void anEnvironmentVariableHidesOneProgramSeveralOrAll() {
        assertThat(hidden("redis", "redis")).isTrue();
        assertThat(hidden("kafka, redis", "redis")).isTrue();
        assertThat(hidden("all", "redis")).isTrue();
        assertThat(hidden("all", "locker")).as("the build makes it").isFalse();
        assertThat(hidden("kafka", "redis")).isFalse();
        assertThat(hidden("", "redis")).isFalse();
        assertThat(Programs.names(Map.of(), "LOCKER_TEST_HIDE", "redis")).isFalse();
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "LOCKER_TEST_HIDE",
            matches = ".*all.*",
            disabledReason = "then that is the reason why it is missing")
    @Tag("ci")
    void aMissingProgramSkipsTheTestAndNamesTheSearchPath() {
        assertThatThrownBy(() -> Programs.need("nobodys", "nobodys-server"))
                .isInstanceOf(TestAbortedException.class)
                .hasMessageContaining("nobodys-server");
    }
}
