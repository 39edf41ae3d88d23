package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A container provides one driver for all its applications, so the driver cannot load Locker's socket factory. */
@Tag("ci")
final class MariaDbSharedDriverTest {
    @Test
    void aClientLocksOnAServerWithoutTls() throws Exception {
        String address = MysqlTestSchema.empty(TestServers.shared(new MariaDbLaunchConfig()))
                .address();
        try (URLClassLoader drivers = loader(true, ClassLoader.getPlatformClassLoader());
                URLClassLoader program = loader(false, drivers)) {
            Class<?> type = program.loadClass("io.locker.Locker");
            try (var locker =
                    (AutoCloseable) type.getMethod("open", String.class).invoke(null, address)) {
                Object lock = type.getMethod("lock", String.class).invoke(locker, "a");

                Object hold = program.loadClass("io.locker.api.DistributedLock")
                        .getMethod("tryAcquire")
                        .invoke(lock);

                assertThat((Optional<?>) hold).isPresent();
            }
        }
    }

    private static URLClassLoader loader(boolean ofTheDriver, ClassLoader parent) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.contains("mariadb-java-client") == ofTheDriver) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        return new URLClassLoader(urls.toArray(URL[]::new), parent);
    }
}
