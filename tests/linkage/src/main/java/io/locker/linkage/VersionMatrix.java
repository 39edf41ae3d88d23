package io.locker.linkage;

import io.locker.server.LockerServer;
import io.locker.server.NodeAddress;
import io.locker.server.SecurityConfig;
import io.locker.server.ServerConfig;
import io.locker.server.engine.ServerLimits;
import io.locker.server.http.HttpLimits;
import io.locker.server.http.UiSettings;
import io.locker.testsupport.server.EtcdLaunchConfig;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.opentest4j.TestAbortedException;

/** Starts one server of each kind, and runs the checks of each column in processes with that column's libraries. */
final class VersionMatrix {
    private static final int PATIENCE_MINUTES = 5;

    private VersionMatrix() {}

    /** Takes a directory, and the names of the columns; the directory has the class path of each under its name. */
    public static void main(String[] arguments) throws Exception {
        // The servers end with this process.
        try {
            boolean passed = check(Path.of(arguments[0]), List.of(arguments).subList(1, arguments.length));
            System.exit(passed ? 0 : 1);
        } catch (Exception | Error e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static boolean check(Path work, List<String> columns) throws Exception {
        List<String> addresses = new ArrayList<>(List.of("file:" + work.resolve("locks")));
        addresses.addAll(start(PostgresLaunchConfig.PLAIN, ""));
        addresses.addAll(start(RedisLaunchConfig.PLAIN, ""));
        addresses.addAll(start(EtcdLaunchConfig.PLAIN, ""));
        addresses.addAll(start(MongoLaunchConfig.PLAIN, ""));
        addresses.addAll(start(RabbitLaunchConfig.PLAIN, ""));
        addresses.addAll(start(KafkaLaunchConfig.PLAIN, "/locker?replication=1&partitions=1"));
        NodeAddress node =
                new NodeAddress("127.0.0.1", TestServers.freePort(), TestServers.freePort(), TestServers.freePort());
        addresses.add("locker://" + node.grpc());
        boolean passed = true;
        try (LockerServer server = startUnprotected(alone(work.resolve("server"), node))) {
            server.ready().get(PATIENCE_MINUTES, TimeUnit.MINUTES);
            for (String column : columns) {
                System.out.println("== The libraries of Spring Boot " + column);
                String classPath = Files.readString(work.resolve(column));
                passed &= run(classPath, LinkageCheck.class, List.of());
                passed &= run(classPath, HandOverCheck.class, addresses);
            }
        }
        return passed;
    }

    private static List<String> start(ServerLaunchConfig kind, String rest) {
        try {
            return List.of(TestServers.own(kind).url() + rest);
        } catch (TestAbortedException missing) {
            System.out.println("SKIPPED " + missing.getMessage());
            return List.of();
        }
    }

    private static boolean run(String classPath, Class<?> check, List<String> arguments) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(
                List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath, check.getName()));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command).inheritIO().start();
        if (!process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)) {
            System.out.println("FAILED " + check.getName() + " did not end.");
            process.destroyForcibly();
        }
        return process.waitFor() == 0;
    }

    private static ServerConfig alone(Path data, NodeAddress self) {
        ServerConfig.Cluster cluster = new ServerConfig.Cluster(List.of(self), true, Duration.ofMillis(500), "");
        return new ServerConfig(data, self, self.host(), cluster, ServerLimits.defaults());
    }

    private static LockerServer startUnprotected(ServerConfig config) {
        SecurityConfig.Exposure local = new SecurityConfig.Exposure(false, Set.of(), UiSettings.Mode.OFF, false);
        SecurityConfig none =
                new SecurityConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), local);
        return LockerServer.start(config, none, HttpLimits.defaults());
    }
}
