package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BootVersionCheckTest {
    @ParameterizedTest
    @ValueSource(strings = {"2.7.18", "3.0.0", "3.1.0-RC1", "3.4.13"})
    void anOldVersionIsRefusedWithTheOneNeeded(String version) {
        assertThatIllegalStateException()
                .isThrownBy(() -> BootVersionCheck.require(version))
                .withMessageContainingAll("3.5 or later", "found=" + version);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.0", "3.10.1", "4.0.0-M1", "12.0.0"})
    void aLaterVersionIsAccepted(String version) {
        assertThatNoException().isThrownBy(() -> BootVersionCheck.require(version));
    }
}
