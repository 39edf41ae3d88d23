package io.locker.nis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backend needs only the core. On the module path, the JVM would not resolve a library that nobody requires. */
final class NisIsolationTest {

    @Test
    void passwordsAreHashedWithoutALibrary(@TempDir Path directory) throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
        URL[] jars = {jarOf(Locker.class), jarOf(NisAccounts.class)};

        try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Object lines = loader.loadClass(NisAccounts.class.getName())
                    .getMethod("passwdLines", Path.class, int.class, Instant.class)
                    .invoke(null, secret, 5000, Instant.EPOCH);

            assertThat(lines).isEqualTo(NisAccounts.passwdLines(secret, 5000, Instant.EPOCH));
        }
    }

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
