package io.locker.benchmarks.peers;

import io.locker.benchmarks.clients.Competitor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The libraries of all competitors, from which each gets its own. With all of them, a JVM would open hundreds of jars,
 * and load every JDBC driver and every backend.
 *
 * @param entries jars, or the directories with the classes of Locker's modules
 */
record Libraries(List<Path> entries) {
    private static final String GRPC =
            "grpc-(api|context|core|protobuf|stub|util)|proto-google|protobuf|guava|failureaccess|gson|perfmark";
    private static final String NETTY = "netty-(buffer|codec|common|handler|resolver|transport(?!.*epoll))|slf4j";
    private static final String REACTOR = "reactor|reactive-streams";
    private static final String SPRING = "spring-(aop|beans|context|core|expression|messaging|tx)|commons-logging"
            + "|spring-integration-core|micrometer|slf4j|" + REACTOR;
    private static final String AWS = "dynamodb|aws|sdk-core|auth|checksums|endpoints|eventstream|http-auth|http-client"
            + "|identity|json-utils|metrics-spi|profiles|protocol-core|regions|retries|third-party|utils"
            + "|reactive-streams|slf4j";

    /** Returns the libraries of this JVM. Under {@code java -jar}, the manifest names them. */
    static Libraries ofThisJvm() throws IOException {
        Libraries given = of(System.getProperty("java.class.path"));
        if (given.entries.size() > 1) {
            return given;
        }
        Path file = given.entries.get(0);
        try (JarFile jar = new JarFile(file.toFile())) {
            String named = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return new Libraries(
                    Stream.of(named.split(" ", -1)).map(file::resolveSibling).toList());
        }
    }

    /** Reads a class path, whose entries may end in {@code *}. */
    static Libraries of(String classPath) throws IOException {
        List<Path> entries = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            if (entry.endsWith("*")) {
                try (Stream<Path> files = Files.list(Path.of(entry.substring(0, entry.length() - 1)))) {
                    files.forEach(entries::add);
                }
            } else {
                entries.add(Path.of(entry).toAbsolutePath());
            }
        }
        return new Libraries(entries);
    }

    /** Returns a competitor's class path. It is sorted, so that two releases are searched in the same order. */
    String classPathOf(Competitor competitor) {
        Pattern needed = Pattern.compile("(" + lockLibrary(competitor) + ")-.*|(" + driver(competitor) + ")-.*");
        return entries.stream()
                .filter(entry -> needed.matcher(jarName(entry)).matches())
                .map(Path::toString)
                .sorted()
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String jarName(Path entry) {
        return entry.endsWith(Path.of("target", "classes"))
                ? "locker-" + entry.getName(entry.getNameCount() - 3) + "-classes"
                : String.valueOf(entry.getFileName());
    }

    /** Returns a pattern for the first words in the names of the jars that only this competitor needs. */
    private static String lockLibrary(Competitor competitor) {
        return switch (competitor) {
            case LOCKER_POSTGRESQL, LOCKER_MYSQL, LOCKER_H2 -> "locker-(core|jdbc)|sqlite|postgresql";
            case LOCKER_ETCD -> "locker-(core|guards|etcd)|grpc-netty-shaded";
            case LOCKER_SERVER -> "locker-(core|remote|wire)|grpc-netty-shaded";
            case LOCKER_DYNAMODB ->
                "locker-(core|guards|dynamodb)|apache-client|httpclient|httpcore|commons-(codec|logging)";
            case REDISSON_FENCED ->
                "redisson|byte-buddy|cache-api|jodd|kryo|minlog|objenesis|reflectasm|rxjava|snakeyaml";
            case SPRING_REDIS_PUBSUB -> SPRING + "|spring-(data|oxm|integration-redis)|lettuce|redis-authx";
            case SPRING_JDBC, SPRING_MYSQL, SPRING_H2 -> SPRING + "|spring-(jdbc|integration-jdbc)|HikariCP";
            case PG_ADVISORY -> "postgresql";
            case JETCD -> "jetcd|vertx|grpc-netty(?!-shaded)|failsafe|jackson-core|" + NETTY;
            case CURATOR -> "curator|guava|failureaccess";
            case SHEDLOCK_MONGODB -> "shedlock-(core|provider-mongo)";
            case SHEDLOCK_DYNAMODB -> "shedlock-(core|provider-dynamodb2)|apache5-client|httpclient5|httpcore5";
            default -> "locker-(core|guards|" + competitor.backend().title() + ")";
        };
    }

    /** Returns such a pattern for the jars that all competitors on the same store get. */
    private static String driver(Competitor competitor) {
        return switch (competitor.backend()) {
            case REDIS -> NETTY + "|" + REACTOR;
            case MYSQL -> "mariadb";
            case ETCD, LOCKER -> GRPC;
            case ZOOKEEPER -> "zookeeper|commons-io|" + NETTY;
            case KUBERNETES -> "httpclient5|httpcore5|nanojson|slf4j|snakeyaml-engine";
            case MONGODB -> "mongodb|bson|slf4j";
            case DYNAMODB -> AWS;
            default -> competitor.backend().title();
        };
    }
}
