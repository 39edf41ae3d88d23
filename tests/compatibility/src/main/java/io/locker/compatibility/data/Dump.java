package io.locker.compatibility.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the {@link Scenario} on an SQL database or Redis, and writes the statements that recreate what it left. */
final class Dump {

    private Dump() {}

    /** Takes the kind of server, the output directory, a scratch directory, and the release. */
    public static void main(String[] args) throws Exception {
        Path out = Path.of(args[1]);
        String namespace = "released_" + args[3];
        switch (args[0]) {
            case "postgresql" -> postgresql(out, namespace);
            case "mysql" -> mysql(out, namespace);
            case "redis" -> redis(out, namespace);
            default -> h2(out, Path.of(args[2]));
        }
    }

    private static void postgresql(Path out, String schema) throws Exception {
        try (TestServer server = TestServers.own(PostgresLaunchConfig.PLAIN)) {
            execute("jdbc:postgresql://127.0.0.1:" + server.port() + "/?user=postgres", "create schema " + schema);
            Capture.run(server.url() + "?schema=" + schema, out);
            dump(out, "pg_dump --inserts --no-owner --schema=" + schema + " " + server.url());
        }
    }

    private static void mysql(Path out, String database) throws Exception {
        try (TestServer server = TestServers.own(new MariaDbLaunchConfig())) {
            execute("jdbc:mariadb://127.0.0.1:" + server.port() + "/?user=root", "create database " + database);
            Capture.run("mysql://root@127.0.0.1:" + server.port() + "/" + database, out);
            dump(
                    out,
                    "mariadb-dump --no-defaults --compact --routines --user=root --host=127.0.0.1 --port="
                            + server.port() + " --databases " + database);
        }
    }

    private static void h2(Path out, Path scratch) throws Exception {
        String url = "jdbc:h2:" + scratch.resolve("h2") + ";WRITE_DELAY=0";
        Capture.run(url, out);
        execute(url, "script nopasswords nosettings to '" + out.resolve("dump.sql") + "' charset 'UTF-8'");
    }

    private static void execute(String url, String sql) throws Exception {
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.createStatement().execute(sql);
        }
    }

    private static void dump(Path out, String command) throws Exception {
        Process process = new ProcessBuilder(command.split(" "))
                .inheritIO()
                .redirectOutput(out.resolve("dump.sql").toFile())
                .start();
        if (process.waitFor() != 0) {
            throw new IllegalStateException("The dump failed. command=" + command);
        }
    }

    /** Writes commands, because a server cannot load the dump of a newer one. */
    private static void redis(Path out, String prefix) throws Exception {
        try (TestServer server = TestServers.own(RedisLaunchConfig.PLAIN);
                RedisClient client = RedisClient.create(server.url())) {
            Capture.run(server.url() + "?prefix=" + prefix, out);
            RedisCommands<String, String> redis = client.connect().sync();
            List<String> lines = new ArrayList<>();
            for (String key : new TreeSet<>(redis.keys("{" + prefix + "}:*"))) {
                switch (redis.type(key)) {
                    case "string" -> lines.add(line("SET", key, redis.get(key)));
                    case "hash" ->
                        redis.hgetall(key).forEach((field, text) -> lines.add(line("HSET", key, field, text)));
                    case "zset" ->
                        redis.zrangeWithScores(key, 0, -1)
                                .forEach(member -> lines.add(line("ZADD", key, member.getScore(), member.getValue())));
                    default -> throw new IllegalStateException("The key has an unexpected type. key=" + key);
                }
                if (redis.pttl(key) > 0) {
                    lines.add(line("PEXPIRE", key, redis.pttl(key)));
                }
            }
            Files.write(out.resolve("commands.txt"), lines);
        }
    }

    private static String line(Object... words) {
        return Stream.of(words)
                .map(word -> URLEncoder.encode(word.toString(), UTF_8))
                .collect(Collectors.joining(" "));
    }
}
