package io.locker.jdbc.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A driver that is a module, or that a container shares among applications, cannot load Locker's socket factory. */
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

    @Test
    void aClientLocksWithTheDriverOnTheModulePath() {
        String address = MysqlTestSchema.empty(TestServers.shared(new MariaDbLaunchConfig()))
                .address();
        Map<Boolean, String> paths = Arrays.stream(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                // The driver's module would find SLF4J on the class path, but could not read it.
                .filter(entry -> !entry.contains("slf4j"))
                .collect(Collectors.partitioningBy(
                        entry -> entry.contains("mariadb-java-client"), Collectors.joining(File.pathSeparator)));
        List<String> command = new ArrayList<>(List.of(ChildJvm.java(), "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-p", paths.get(true), "--add-modules", "org.mariadb.jdbc"));
        command.addAll(List.of("-cp", paths.get(false), Program.class.getName(), address));

        assertThat(TestProcess.command(command).run().requireSuccess()).contains("acquired=true");
    }

    /** Tries to acquire a lock at the address in its argument. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            try (Locker locker = Locker.open(arguments[0])) {
                System.out.println("acquired=" + locker.lock("a").tryAcquire().isPresent());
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
