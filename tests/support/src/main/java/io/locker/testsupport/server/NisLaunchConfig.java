package io.locker.testsupport.server;

import io.locker.testkit.TestProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A NIS master of the domain {@value #DOMAIN}, in namespaces of its own: it neither sees nor changes the accounts, the
 * rpcbind and the NIS settings of this machine. The port of the server is that of its rpcbind. Tests are skipped where
 * this user may not create namespaces.
 *
 * @param sources the files {@code passwd} and {@code group} by name; without them only rpcbind runs
 * @param options the options of yppasswdd
 * @param ypservPort the port of ypserv
 * @param yppasswddPort the port of yppasswdd
 */
public record NisLaunchConfig(Map<String, List<String>> sources, String options, int ypservPort, int yppasswddPort)
        implements ServerLaunchConfig {
    /** The domain. */
    public static final String DOMAIN = "locker.test";

    /** Where {@code .ci/provision} puts the packages. */
    static final String UNPACKED = "/opt/locker-test";

    private static final String SCRIPT = "nis-server.sh";

    /**
     * Returns the configuration of a master that lets users change their GECOS field.
     *
     * @param passwd the lines of its accounts
     * @param group the lines of its groups
     * @return the master
     */
    public static NisLaunchConfig master(List<String> passwd, List<String> group) {
        return new NisLaunchConfig(Map.of("passwd", passwd, "group", group), "-e chfn", Ports.free(), Ports.free());
    }

    /**
     * Returns a configuration that has rpcbind and the NIS tools but no NIS server.
     *
     * @return the machine
     */
    public static NisLaunchConfig rpcbindOnly() {
        return new NisLaunchConfig(Map.of(), "", Ports.free(), Ports.free());
    }

    /**
     * Runs shell commands in the server's namespaces. The files of the domain are in {@code /var/source} there.
     *
     * @param server the server
     * @param script the commands
     * @return the output of the commands, including error output
     */
    public static String shell(TestServer server, String script) {
        List<String> command = new ArrayList<>(inNetworkOf(server));
        command.addAll(
                List.of("--mount", "--uts", "--pid", "env", "LC_ALL=C", "PATH=/usr/sbin:/usr/bin", "sh", "-c", script));
        return output(command);
    }

    /**
     * Returns the command prefix that runs a program in the server's network namespace.
     *
     * @param server the server
     * @return the words to put before the command
     */
    public static List<String> inNetworkOf(TestServer server) {
        try {
            return List.of(
                    "nsenter",
                    "--target",
                    Files.readString(server.directory().resolve("pid")).strip(),
                    "--net");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String output(List<String> command) {
        return TestProcess.command(command).run().output();
    }

    @Override
    public String name() {
        return "nis";
    }

    @Override
    public List<String> programs() {
        return List.of(UNPACKED + "/usr/sbin/ypserv");
    }

    @Override
    public List<List<String>> prepare(ServerLaunchConfig.ServerInstance instance) {
        for (String tool : List.of("unshare", "nsenter", "socat", "gmake", "ip")) {
            Programs.need(name(), tool, "/usr/sbin/" + tool);
        }
        String refusal = output(List.of(
                "unshare",
                "--net",
                "--mount",
                "--uts",
                "--pid",
                "--fork",
                "sh",
                "-c",
                "mount -t overlay overlay -o lowerdir=" + UNPACKED + "/usr:/usr /usr"));
        if (!refusal.isEmpty()) {
            Programs.missing(name(), "this user may not create its namespaces (" + refusal.strip() + ")");
        }
        try (InputStream script = Objects.requireNonNull(NisLaunchConfig.class.getResourceAsStream(SCRIPT))) {
            Files.copy(script, instance.directory().resolve(SCRIPT));
            Path source = Files.createDirectory(instance.directory().resolve("source"));
            for (Map.Entry<String, List<String>> file : sources.entrySet()) {
                Files.write(source.resolve(file.getKey()), file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of();
    }

    @Override
    public List<String> command(ServerLaunchConfig.ServerInstance instance) {
        List<String> command = new ArrayList<>(List.of("unshare", "--pid", "--kill-child", "bash", SCRIPT, UNPACKED));
        command.addAll(List.of("" + instance.port(), "" + ypservPort, "" + yppasswddPort, options));
        return command;
    }

    @Override
    public String url(int port) {
        return "nis://127.0.0.1:" + port + "/" + DOMAIN;
    }
}
