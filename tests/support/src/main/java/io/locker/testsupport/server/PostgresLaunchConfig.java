package io.locker.testsupport.server;

import io.locker.testkit.TestProcess;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * PostgreSQL, with a user {@code postgres} that needs no password and may do anything.
 *
 * <p>If the program is neither in Debian's location nor on the PATH, it is taken from an {@code io.zonky.test.postgres}
 * artifact on the class path, if there is one. PostgreSQL refuses to run as root, so root runs it as the user
 * {@code nobody}.
 *
 * @param settings additional settings, such as {@code fsync=on}; commits do not wait for the disk unless these settings
 *     require it
 * @param primary the port of the primary if this server is a standby; otherwise 0
 */
public record PostgresLaunchConfig(List<String> settings, int primary) implements ServerLaunchConfig {
    /** A fast server, whose latest commits survive a crash of its process but not a power failure. */
    public static final PostgresLaunchConfig PLAIN =
            new PostgresLaunchConfig(List.of("fsync=off", "max_connections=500"), 0);

    /** Takes a directory for the template, the data directory, and initdb's command. Copying is much cheaper. */
    private static final String COPY_OR_MAKE = """
            template=$1 data=$2; shift 2
            if [ -e "$template/ready" ]; then exec cp -Rp "$template/data" "$data"; fi
            "$@" || exit
            if mkdir "$template/claimed" 2>/dev/null; then cp -Rp "$data" "$template/data" && : >"$template/ready"; fi
            """;

    private static final Map<Path, Path> TEMPLATES = new ConcurrentHashMap<>();
    private static final String DATA = "data";
    private static final String LOOPBACK = "127.0.0.1";
    private static final int PROTOCOL = 3 << 16;
    private static final int PATIENCE_MILLIS = 1_000;

    /**
     * Creates an instance with a copy of the given settings.
     *
     * @param settings additional settings
     * @param primary the port of the primary if this server is a standby; otherwise 0
     */
    public PostgresLaunchConfig {
        settings = List.copyOf(settings);
    }

    /**
     * Adds settings, which override earlier ones.
     *
     * @param more the settings, such as {@code fsync=on}
     * @return the new configuration
     */
    public PostgresLaunchConfig with(String... more) {
        return new PostgresLaunchConfig(
                Stream.concat(settings.stream(), Stream.of(more)).toList(), primary);
    }

    /**
     * Returns the configuration of a standby that starts as a copy of another server.
     *
     * @param server the primary, which must be running
     * @return the new configuration
     */
    public PostgresLaunchConfig standbyOf(TestServer server) {
        return new PostgresLaunchConfig(settings, server.port());
    }

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public List<String> programs() {
        return List.of("/usr/lib/postgresql/*/bin/postgres", "postgres");
    }

    @Override
    public Optional<Path> unpack() throws IOException {
        String machine = System.getProperty("os.arch").equals("aarch64") ? "arm_64" : "x86_64";
        try (InputStream packed =
                PostgresLaunchConfig.class.getResourceAsStream("/postgres-linux-" + machine + ".txz")) {
            if (packed == null || !System.getProperty("os.name").equals("Linux")) {
                return Optional.empty();
            }
            Path directory = temporaryDirectory();
            Files.write(directory.resolve("packed.txz"), packed.readAllBytes());
            String unpack = "chmod 755 . && tar -xJf packed.txz && rm packed.txz";
            boolean unpacked = TestProcess.command("sh", "-c", unpack)
                            .directory(directory)
                            .inheritErrors()
                            .run()
                            .exitCode()
                    == 0;
            return unpacked ? Optional.of(directory.resolve("bin/postgres")) : Optional.empty();
        }
    }

    /** Makes a directory that is removed when this process ends. */
    private static Path temporaryDirectory() {
        try {
            Path directory = Files.createTempDirectory("locker-postgresql-shared-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(directory), "removes-postgresql"));
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void remove(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException e) {
            // It lies in the temporary directory, where somebody else will find it.
        }
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        String data = instance.directory().resolve(DATA).toString();
        String make = program(instance, primary == 0 ? "initdb" : "pg_basebackup");
        List<String> options = primary == 0
                ? List.of("-A", "trust", "-U", "postgres", "-E", "UTF8", "--locale=C", "--no-sync", "-D", data)
                : List.of("-h", LOOPBACK, "-p", "" + primary, "-U", "postgres", "-c", "fast", "-N", "-R", "-D", data);
        Path template = TEMPLATES.computeIfAbsent(instance.program(), program -> temporaryDirectory());
        // Copies share their system identifier. A server with a cluster_name gets one of its own.
        boolean copies = primary == 0 && settings.stream().noneMatch(setting -> setting.startsWith("cluster_name="));
        List<String> command =
                copies ? List.of("sh", "-c", COPY_OR_MAKE, "sh", template.toString(), data, make) : List.of(make);
        List<List<String>> steps = new ArrayList<>();
        if (UnprivilegedUser.isNeeded()) {
            steps.add(UnprivilegedUser.owns(instance.directory()));
            steps.add(UnprivilegedUser.owns(template));
        }
        steps.add(UnprivilegedUser.runs(
                Stream.concat(command.stream(), options.stream()).toList()));
        return steps;
    }

    private static String program(ServerInstance instance, String name) {
        try {
            return instance.program().toRealPath().resolveSibling(name).toString();
        } catch (IOException e) {
            return instance.program().resolveSibling(name).toString();
        }
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> command = new ArrayList<>(List.of(instance.program().toString()));
        command.addAll(List.of("-D", instance.directory().resolve(DATA).toString(), "-p", "" + instance.port()));
        List<String> all = new ArrayList<>(List.of("listen_addresses=" + LOOPBACK, "unix_socket_directories="));
        all.addAll(settings);
        all.forEach(setting -> command.addAll(List.of("-c", setting)));
        return UnprivilegedUser.runs(command);
    }

    @Override
    public String url(int port) {
        return "postgresql://postgres@" + LOOPBACK + ":" + port + "/postgres";
    }

    /** Tests whether the server accepts logins. */
    @Override
    public boolean isReady(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            byte[] greeting = "user\0postgres\0database\0postgres\0\0".getBytes(StandardCharsets.US_ASCII);
            ByteArrayOutputStream packet = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(packet);
            out.writeInt(2 * Integer.BYTES + greeting.length);
            out.writeInt(PROTOCOL);
            out.write(greeting);
            socket.getOutputStream().write(packet.toByteArray());
            return socket.getInputStream().read() == 'R';
        } catch (IOException notYet) {
            return false;
        }
    }
}
