package io.locker.testsupport.server;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The launch configuration of an H2 TCP server that runs in a separate process, from the H2 jar on the class path of
 * this process. The server creates a database at the first connection to it, with that connection's login.
 */
public final class H2LaunchConfig implements ServerLaunchConfig {
    private static final String MAIN = "org.h2.tools.Server";

    /** Creates the configuration. */
    public H2LaunchConfig() {}

    @Override
    public String name() {
        return "h2";
    }

    @Override
    public List<String> programs() {
        return List.of();
    }

    @Override
    public Optional<Path> unpack() {
        return jar().map(found -> Path.of(System.getProperty("java.home"), "bin", "java"));
    }

    private static Optional<Path> jar() {
        try {
            Class<?> main = Class.forName(MAIN, false, H2LaunchConfig.class.getClassLoader());
            return Optional.of(Path.of(
                    main.getProtectionDomain().getCodeSource().getLocation().toURI()));
        } catch (ClassNotFoundException | URISyntaxException e) {
            return Optional.empty();
        }
    }

    @Override
    public List<String> version(Path program) {
        return List.of("echo", jar().map(Path::getFileName).map(Path::toString).orElse(""));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        return List.of(
                instance.program().toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dh2.bindAddress=127.0.0.1",
                "-cp",
                jar().orElseThrow().toString(),
                MAIN,
                "-tcp",
                "-tcpPort",
                Integer.toString(instance.port()),
                "-ifNotExists",
                "-baseDir",
                instance.directory().resolve("data").toString());
    }

    /** Returns the URL of a database that stays open without connections, and writes each commit at once. */
    @Override
    public String url(int port) {
        return "jdbc:h2:tcp://127.0.0.1:" + port + "/locks;WRITE_DELAY=0;DB_CLOSE_DELAY=-1";
    }
}
