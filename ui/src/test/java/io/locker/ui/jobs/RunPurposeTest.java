package io.locker.ui.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.AcquireOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RunPurposeTest {

    @Test
    void theLongestPurposeStaysValidAndKeepsItsSession() {
        String stored = new RunPurpose("\ud83d\udd12".repeat(100), "s12").encode();

        assertThat(AcquireOptions.defaults().purpose(stored)).isNotNull();
        assertThat(RunPurpose.decode(stored)).isEqualTo(new RunPurpose("\ud83d\udd12".repeat(95), "s12"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two words", "a]b", "line\nbreak"})
    void anInvalidSessionFromTheEnvironmentIsOmitted(String session) {
        assertThat(new RunPurpose("backup", session).encode()).isEqualTo("backup");
    }

    @Test
    void otherTextInBracketsStaysPartOfThePurpose() {
        assertThat(RunPurpose.decode("import [in two steps]")).isEqualTo(new RunPurpose("import [in two steps]", null));
    }
}
