package io.locker.server.command;

import io.locker.api.LockException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.server.LockerServer;
import io.locker.server.SecurityConfig;
import io.locker.server.ServerConfig;
import io.locker.server.http.HttpLimits;
import io.locker.server.log.LogException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The entry point of {@code locker server}, which runs one node until the node is stopped or fails.
 *
 * <p>The exit code is 78 if a setting is invalid, 69 if a port or the data cannot be used, and 70 if the node failed.
 * On a termination signal, the node transfers leadership before it stops. If it runs out of memory, it exits
 * immediately with code 3.
 *
 * <p>{@code locker server check} makes the same checks as a start, and exits at the first mistake, with the same codes.
 * It also fails if other nodes would refuse this node's {@code peer-cert}.
 */
public final class ServerMain {
    static final int UNAVAILABLE = 69;
    private static final int FAILED = 70;
    static final int MISCONFIGURED = 78;
    /** Short enough that the node exits before a service manager kills it. */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(12);

    private static final System.Logger LOG = System.getLogger(ServerMain.class.getName());
    private static final System.Logger HOLDS = System.getLogger("io.locker.holds");

    private ServerMain() {}

    /** Runs a node. */
    public static void main(String[] args) {
        DnsCachePolicy.apply();
        int code = FAILED;
        try {
            code = run(List.of(args), System.getenv(), System.out);
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "The node failed.", e);
        }
        // Always exit explicitly, or the engine's threads would keep an idle process alive.
        System.exit(code);
    }

    private static int run(List<String> args, Map<String, String> environment, PrintStream out) {
        if (args.contains("--help") || args.contains("-h")) {
            out.print(SettingsHelp.text());
            return 0;
        }
        if (!args.isEmpty() && args.getFirst().equals("restore")) {
            return RestoreCommand.run(args.subList(1, args.size()), environment, out);
        }
        boolean checksOnly = !args.isEmpty() && args.getFirst().equals("check");
        ServerConfig config;
        ServerConfig unqualified;
        Launch launch;
        try {
            Settings settings = Settings.read(args.subList(checksOnly ? 1 : 0, args.size()), environment);
            ConsoleLogFormatter.begin(isJson(settings));
            settings.warnings().forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
            ServerConfigReader reader = new ServerConfigReader(settings, environment);
            config = reader.config();
            unqualified = reader.unqualifiedConfig();
            launch = new Launch(
                    reader.httpLimits(),
                    new SecurityConfigReader(settings).security(),
                    settings.isOn(Setting.LOG_HOLDS));
        } catch (SettingException e) {
            return end(MISCONFIGURED, e);
        }
        if (checksOnly) {
            return check(config, launch.security(), out);
        }
        try {
            return end(
                    FAILED,
                    runNode(config, launch, out)
                            .or(() -> runNode(unqualified, launch, out))
                            .orElseThrow());
        } catch (IllegalArgumentException e) {
            return end(MISCONFIGURED, e);
        } catch (LogException | LockException e) {
            return end(UNAVAILABLE, e);
        }
    }

    /** The settings that do not depend on the node's name. */
    private record Launch(HttpLimits httpLimits, SecurityConfig security, boolean logHolds) {}

    /** Runs a node until it fails, and returns the cause; returns empty if it must run under its unqualified name. */
    private static Optional<LogException> runNode(ServerConfig config, Launch launch, PrintStream out) {
        LOG.log(System.Logger.Level.INFO, "The node is starting. node=" + config.self() + " data=" + config.data());
        try (LockerServer server = LockerServer.start(config, launch.security(), launch.httpLimits())) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server::close, STOPS_WITHIN), "locker-stop"));
            if (launch.logHolds()) {
                server.logHolds(line -> HOLDS.log(System.Logger.Level.INFO, line));
            }
            return serve(server, config, out);
        }
    }

    private static int check(ServerConfig config, SecurityConfig security, PrintStream out) {
        try {
            LockerServer.check(config, security);
        } catch (IllegalArgumentException e) {
            return end(MISCONFIGURED, e);
        } catch (LogException | LockException e) {
            return end(UNAVAILABLE, e);
        }
        out.println("valid " + config.self() + " data=" + config.data());
        return 0;
    }

    private static boolean isJson(Settings settings) {
        return switch (settings.required(Setting.LOG_FORMAT)) {
            case "json" -> true;
            case "text" -> false;
            default -> throw settings.refuse(Setting.LOG_FORMAT, "The value must be text or json.");
        };
    }

    private static Optional<LogException> serve(LockerServer server, ServerConfig config, PrintStream out) {
        CompletableFuture<Void> told = server.ready().thenRun(() -> {
            out.println("ready " + config.self() + " data=" + config.data());
            out.flush();
        });
        Object outcome = CompletableFuture.anyOf(server.failure(), server.unqualifiedClusterFound())
                .join();
        told.cancel(false);
        if (outcome instanceof LogException why) {
            return Optional.of(why);
        }
        LOG.log(System.Logger.Level.INFO, "The cluster began without --domain, so the node restarts without it.");
        return Optional.empty();
    }

    /**
     * Stops the node within the time limit even if it hangs. This is safe, because acknowledged entries are on disk.
     */
    static void stop(Runnable close, Duration within) {
        Thread closing = DaemonThreads.start("locker-close", close);
        try {
            closing.join(within.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static int end(int code, Exception why) {
        System.err.println("locker server: " + why.getMessage());
        LOG.log(System.Logger.Level.DEBUG, "The node has stopped.", why);
        return code;
    }
}
