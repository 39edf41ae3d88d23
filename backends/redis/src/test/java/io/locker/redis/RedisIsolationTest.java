package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.testkit.TestProcess;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backend needs no library, and touches none that the program has. Each test starts a JVM. */
@Tag("ci")
final class RedisIsolationTest {
    private final RedisTestStore store = RedisTestStore.shared();

    @TempDir
    Path folder;

    @Test
    void locksAreTakenWithoutLettuceNettyOrJedis() throws Exception {
        String path = join(location(Locker.class), location(RedisOptions.class), location(LockTakingProgram.class));

        assertThat(run("-cp", path)).contains("done in unnamed module");
    }

    @Test
    void locksAreTakenOnTheModulePathWithoutThem() throws Exception {
        String modules = join(jar(Locker.class, "io.locker.core"), jar(RedisOptions.class, "io.locker.redis"));
        // A program may not share a package with a module, so this one runs from its source.
        Path source = Path.of("src/test/java/io/locker/redis/LockTakingProgram.java");
        Path program = Files.writeString(
                folder.resolve("LockTakingProgram.java"),
                Files.readString(source).replace("package io.locker.redis;", "import io.locker.redis.*;"));

        assertThat(java("-p", modules, "--add-modules", "io.locker.redis,io.locker.core", program.toString()))
                .contains("done in module io.locker.redis");
    }

    /** No version of a library can matter if none of its classes is loaded. */
    @Test
    void noClassOfAnotherClientIsLoadedEvenIfItIsThere() {
        assertThat(run("-verbose:class", "-cp", System.getProperty("java.class.path")))
                .contains("io.locker.redis.resp.RespDecoder", "done in")
                .doesNotContain("io.lettuce.", "io.netty.", "reactor.core.", "redis.clients.");
    }

    private String run(String... options) {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add(LockTakingProgram.class.getName());
        return java(arguments.toArray(String[]::new));
    }

    private String java(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(arguments));
        command.add(store.uri());
        return TestProcess.command(command).run().requireSuccess();
    }

    /** Before Maven has packaged a module, its classes are packed here. */
    private Path jar(Class<?> type, String module) throws Exception {
        Path source = location(type);
        if (!Files.isDirectory(source)) {
            return source;
        }
        Path jar = folder.resolve(module + ".jar");
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(tool.run(System.out, System.err, "-c0f", jar.toString(), "-C", source.toString(), "."))
                .isZero();
        return jar;
    }

    private static Path location(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static String join(Path... paths) {
        return String.join(
                File.pathSeparator, List.of(paths).stream().map(Path::toString).toList());
    }
}
