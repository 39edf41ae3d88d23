package io.locker.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the published test kit does to the builds that use it. */
final class PublishedTestKitTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.junit.jupiter.api.extension.Extension",
                "org.junit.platform.launcher.TestExecutionListener",
                "org.junit.platform.launcher.LauncherSessionListener"
            })
    void theTestKitRegistersNoJUnitService(String service) throws Exception {
        URL testKit = StoreContract.class.getProtectionDomain().getCodeSource().getLocation();

        try (URLClassLoader loader = new URLClassLoader(new URL[] {testKit}, null)) {
            assertThat(loader.findResource("io/locker/testkit/StoreContract.class"))
                    .isNotNull();
            assertThat(loader.findResource("META-INF/services/" + service)).isNull();
        }
    }
}
