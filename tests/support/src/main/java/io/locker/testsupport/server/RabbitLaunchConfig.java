package io.locker.testsupport.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The launch configuration of RabbitMQ, with the user and password {@code guest}, and a private {@code epmd} (Erlang's
 * port mapper) that exits with the server.
 *
 * @param settings additional lines of {@code rabbitmq.conf}
 * @param variables additional environment variable assignments, such as {@code RABBITMQ_NODENAME=one@localhost}
 */
public record RabbitLaunchConfig(List<String> settings, List<String> variables) implements ServerLaunchConfig {
    /** A server with the default settings. */
    public static final RabbitLaunchConfig PLAIN = new RabbitLaunchConfig(List.of(), List.of());

    private static final String LOOPBACK = "127.0.0.1";
    private static final int PATIENCE_MILLIS = 1_000;

    /** Writes what it is given to files in the working directory. */
    private static final String WRITE =
            "printf '%s' \"$1\" >rabbitmq.conf; echo '[].' >enabled_plugins; mkdir -p home log";

    /** Runs the program in place of the shell; {@code epmd} is told by the kernel when that ends. */
    private static final String RUN =
            "setpriv --pdeathsig KILL epmd -port \"$ERL_EPMD_PORT\" -address " + LOOPBACK + " </dev/null & exec \"$0\"";

    /**
     * Creates a configuration with copies of the lists.
     *
     * @param settings additional lines of {@code rabbitmq.conf}
     * @param variables additional environment variable assignments
     */
    public RabbitLaunchConfig {
        settings = List.copyOf(settings);
        variables = List.copyOf(variables);
    }

    /**
     * Returns a copy with additional settings.
     *
     * @param more lines of the configuration
     * @return the new configuration
     */
    public RabbitLaunchConfig with(String... more) {
        return new RabbitLaunchConfig(
                Stream.concat(settings.stream(), Stream.of(more)).toList(), variables);
    }

    /**
     * Returns a copy with additional environment variables, which override earlier ones.
     *
     * @param more assignments
     * @return the new configuration
     */
    public RabbitLaunchConfig withVariables(String... more) {
        return new RabbitLaunchConfig(
                settings, Stream.concat(variables.stream(), Stream.of(more)).toList());
    }

    @Override
    public String name() {
        return "rabbitmq";
    }

    /**
     * Returns the program's locations, preferring the script behind Debian's wrapper, which requires the user
     * {@code rabbitmq}.
     */
    @Override
    public List<String> programs() {
        return List.of("/usr/lib/rabbitmq/bin/rabbitmq-server", "rabbitmq-server");
    }

    /** Returns a command that prints the version from the name of a plugin, because the program has no such option. */
    @Override
    public List<String> version(Path program) {
        return List.of(
                "sh",
                "-c",
                "cd \"$(dirname \"$(readlink -f \"$0\")\")/../plugins\" && echo rabbit-*",
                program.toString());
    }

    @Override
    public List<List<String>> prepare(ServerInstance instance) {
        Programs.need(name(), "setpriv");
        List<String> lines = new ArrayList<>(List.of(
                "listeners.tcp.1 = " + LOOPBACK + ":" + instance.port(),
                "log.console = true",
                "log.console.level = warning",
                "vm_memory_high_watermark.absolute = 1GB",
                "disk_free_limit.absolute = 50MB"));
        lines.addAll(settings);
        return List.of(List.of("sh", "-c", WRITE, "sh", String.join("\n", lines) + "\n"));
    }

    @Override
    public List<String> command(ServerInstance instance) {
        String directory = instance.directory().toString();
        List<String> command = new ArrayList<>(List.of("env", "HOME=" + directory + "/home"));
        command.addAll(List.of("RABBITMQ_BASE=" + directory, "RABBITMQ_MNESIA_BASE=" + directory + "/mnesia"));
        command.addAll(List.of("RABBITMQ_LOG_BASE=" + directory + "/log", "RABBITMQ_LOGS=-"));
        command.add("RABBITMQ_CONFIG_FILE=" + directory + "/rabbitmq.conf");
        command.add("RABBITMQ_ADVANCED_CONFIG_FILE=" + directory + "/advanced.config");
        command.add("RABBITMQ_ENABLED_PLUGINS_FILE=" + directory + "/enabled_plugins");
        command.add("RABBITMQ_PID_FILE=" + directory + "/pid");
        command.add("RABBITMQ_CONF_ENV_FILE=/dev/null");
        command.add("RABBITMQ_NODENAME=locker" + instance.port() + "@localhost");
        command.addAll(
                List.of("RABBITMQ_DIST_PORT=" + TestServers.freePort(), "ERL_EPMD_PORT=" + TestServers.freePort()));
        command.add("ERL_EPMD_ADDRESS=" + LOOPBACK);
        command.add("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="
                + "-kernel inet_dist_use_interface {127,0,0,1} +S 2:2 +sbwt none +sbwtdcpu none +sbwtdio none");
        command.addAll(variables);
        // The program then becomes the server instead of watching over it.
        command.add("detached=true");
        command.addAll(List.of("sh", "-c", RUN, instance.program().toString()));
        return command;
    }

    @Override
    public String url(int port) {
        return "rabbitmq://guest:guest@" + LOOPBACK + ":" + port + "/";
    }

    /** Returns whether the server responds to the protocol header with a frame. */
    @Override
    public boolean isReady(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write("AMQP\0\0\11\1".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() == 1;
        } catch (IOException notYet) {
            return false;
        }
    }

    @Override
    public Duration startsWithin() {
        return Duration.ofMinutes(3);
    }
}
