package io.locker.server.command;

import io.locker.server.NodeAddress;
import io.locker.server.ServerConfig;
import io.locker.server.engine.ServerLimits;
import io.locker.server.http.HttpLimits;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Builds a node's configuration from its settings.
 *
 * <p>{@code --domain} is a separate setting from {@code --host}. So one Kubernetes manifest gives a new cluster full
 * names, and lets an existing cluster keep its short names.
 */
final class ServerConfigReader {
    private static final int MOST_NODES = 7;
    private static final int MOST_PORT = 65_535;
    private static final Duration SHORTEST_ELECTION = Duration.ofMillis(100);
    private static final Duration LONGEST_ELECTION = Duration.ofMinutes(1);
    private static final Pattern DOMAIN = Pattern.compile("[\\w-]+(\\.[\\w-]+){0,126}");

    private final Settings settings;
    private final Map<String, String> environment;

    ServerConfigReader(Settings settings, Map<String, String> environment) {
        this.settings = settings;
        this.environment = environment;
    }

    /** Returns the configuration; throws {@link SettingException} if a setting is invalid. */
    ServerConfig config() {
        Optional<String> domain = settings.text(Setting.DOMAIN).filter(text -> !text.isEmpty());
        if (domain.isPresent() && !DOMAIN.matcher(domain.get()).matches()) {
            throw settings.refuse(
                    Setting.DOMAIN, "The value must be a DNS domain such as jobs.svc, without a dot at either end.");
        }
        ServerConfig config = unqualifiedConfig();
        return domain.map(config::qualified).orElse(config);
    }

    /** Returns the configuration without the domain; throws {@link SettingException} if a setting is invalid. */
    ServerConfig unqualifiedConfig() {
        NodeAddress self = self();
        String listen = settings.text(Setting.LISTEN).orElse(self.host());
        return new ServerConfig(data(), self, listen, cluster(self), ServerLimits.defaults());
    }

    /** Returns the HTTP limits; throws {@link SettingException} if a setting is invalid. */
    HttpLimits httpLimits() {
        return HttpLimits.defaults()
                .withTimeouts(httpTimeout(Setting.HTTP_MAX_WAIT), httpTimeout(Setting.HTTP_IDLE_TIMEOUT));
    }

    private Duration httpTimeout(Setting setting) {
        return settings.duration(setting, TimeUnit.SECONDS, Duration.ofSeconds(1), Duration.ofDays(1));
    }

    private NodeAddress self() {
        try {
            return new NodeAddress(
                    settings.required(Setting.HOST),
                    port(Setting.PEER_PORT),
                    port(Setting.GRPC_PORT),
                    port(Setting.HTTP_PORT));
        } catch (IllegalArgumentException e) {
            throw settings.refuse(Setting.HOST, String.valueOf(e.getMessage()));
        }
    }

    private int port(Setting setting) {
        return settings.number(setting, 1, MOST_PORT);
    }

    private ServerConfig.Cluster cluster(NodeAddress self) {
        boolean join = settings.isOn(Setting.JOIN);
        Duration election = settings.duration(
                Setting.ELECTION_TIMEOUT_MS, TimeUnit.MILLISECONDS, SHORTEST_ELECTION, LONGEST_ELECTION);
        List<NodeAddress> nodes = new ArrayList<>();
        for (String text : settings.text(Setting.NODES).orElse(self.toString()).split(",", -1)) {
            try {
                nodes.add(NodeAddress.parse(text.strip()));
            } catch (IllegalArgumentException e) {
                throw settings.refuse(Setting.NODES, String.valueOf(e.getMessage()));
            }
        }
        if (nodes.stream().map(NodeAddress::peer).distinct().count() < nodes.size()) {
            throw settings.refuse(Setting.NODES, "The list must not name a node twice.");
        }
        if (nodes.size() > MOST_NODES) {
            throw settings.refuse(Setting.NODES, "A cluster must have at most " + MOST_NODES + " nodes.");
        }
        if (!join && !nodes.contains(self)) {
            throw settings.refuse(Setting.NODES, "The list must include this node. node=" + self);
        }
        try {
            String name = settings.text(Setting.CLUSTER).orElse("");
            return new ServerConfig.Cluster(nodes, !join, election, name);
        } catch (IllegalArgumentException e) {
            throw settings.refuse(Setting.CLUSTER, String.valueOf(e.getMessage()));
        }
    }

    private Path data() {
        Optional<Path> set = settings.path(Setting.DATA);
        set.ifPresent(data -> settings.written(Setting.DATA).ifPresent(written -> checkLiteral(written, data)));
        return set.orElseGet(this::usualData);
    }

    /**
     * A log may be stored under the literal setting, in a directory with quotes, a comment or a {@code ~} in its name.
     * Starting an empty log beside it would grant locks that are still held there.
     */
    private void checkLiteral(String written, Path meant) {
        Path literal;
        try {
            literal = Path.of(written).toAbsolutePath();
        } catch (InvalidPathException e) {
            return;
        }
        if (!literal.normalize().equals(meant.normalize()) && Files.isDirectory(literal.resolve("log"))) {
            throw settings.refuse(
                    Setting.DATA,
                    "There is a log in a directory named after the unparsed value; move the log to"
                            + " the intended directory, or delete it. found=\"" + literal + "\" meant=\"" + meant
                            + '"');
        }
    }

    private Path usualData() {
        return directory("XDG_STATE_HOME")
                .or(() -> directory("HOME").map(home -> home.resolve(".local").resolve("state")))
                .orElseThrow(() -> settings.refuse(Setting.DATA, "Set --data, because HOME is not set."))
                .resolve("locker")
                .resolve("server");
    }

    private Optional<Path> directory(String variable) {
        Optional<String> text = Optional.ofNullable(environment.get(variable)).filter(known -> !known.isEmpty());
        if (text.filter(known -> !known.startsWith("/")).isPresent()) {
            throw settings.refuse(
                    Setting.DATA, "Set --data, because " + variable + " is not an absolute path: " + text.get());
        }
        return text.map(Path::of);
    }
}
