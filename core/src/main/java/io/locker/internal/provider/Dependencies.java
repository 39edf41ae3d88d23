package io.locker.internal.provider;

import static java.util.Map.entry;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The Maven coordinates of what an address needs, for the message that reports it as missing. */
public final class Dependencies {
    private static final Map<String, List<String>> SCHEMES_BY_ARTIFACT = Map.ofEntries(
            entry("locker-dynamodb", List.of("dynamodb")),
            entry("locker-etcd", List.of("etcd", "etcds")),
            entry("locker-jdbc", List.of("file", "jdbc", "mariadb", "mysql", "postgres", "postgresql")),
            entry("locker-kafka", List.of("kafka")),
            entry("locker-kubernetes", List.of("kubernetes")),
            entry("locker-mongodb", List.of("mongodb", "mongodb+srv")),
            entry("locker-nis", List.of("nis")),
            entry("locker-rabbitmq", List.of("rabbitmq", "rabbitmqs")),
            entry("locker-redis", List.of("redis", "redis-sentinel", "rediss", "rediss-sentinel", "valkey", "valkeys")),
            entry("locker-remote", List.of("locker", "lockers")),
            entry("locker-zookeeper", List.of("zookeeper", "zookeepers")));

    private static final Map<String, String> DRIVERS_BY_VENDOR = Map.ofEntries(
            entry("as400", "net.sf.jt400:jt400"),
            entry("db2", "com.ibm.db2:jcc"),
            entry("derby", "org.apache.derby:derby,org.apache.derby:derbyshared"),
            entry("firebird", "org.firebirdsql.jdbc:jaybird"),
            entry("firebirdsql", "org.firebirdsql.jdbc:jaybird"),
            entry("h2", "com.h2database:h2"),
            entry("hsqldb", "org.hsqldb:hsqldb"),
            entry("mariadb", "org.mariadb.jdbc:mariadb-java-client"),
            entry("mysql", "com.mysql:mysql-connector-j"),
            entry("oracle", "com.oracle.database.jdbc:ojdbc17"),
            entry("postgresql", "org.postgresql:postgresql"),
            entry("sap", "com.sap.cloud.db.jdbc:ngdbc"),
            entry("sqlite", "org.xerial:sqlite-jdbc"),
            entry("sqlserver", "com.microsoft.sqlserver:mssql-jdbc"));

    /** Derby has a separate driver for its network server. */
    private static final String DERBY_CLIENT = "org.apache.derby:derbyclient,org.apache.derby:derbyshared";

    private Dependencies() {}

    /** Returns the lower-case schemes of Locker's backends outside the core, whether or not the program has them. */
    public static Set<String> schemes() {
        return SCHEMES_BY_ARTIFACT.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the {@code group:artifact} that opens a lower-case scheme; empty unless it is in {@link #schemes}. */
    public static Optional<String> ofScheme(String scheme) {
        return SCHEMES_BY_ARTIFACT.entrySet().stream()
                .filter(module -> module.getValue().contains(scheme))
                .map(module -> "io.locker:" + module.getKey())
                .findFirst();
    }

    /**
     * Returns the vendor's driver for a JDBC URL such as {@code jdbc:sqlserver://db}, as the {@code group:artifact} of
     * each jar, separated by commas; empty for an unknown vendor.
     */
    public static Optional<String> ofJdbcUrl(String url) {
        String lower = url.toLowerCase(Locale.ROOT);
        if (lower.startsWith("jdbc:derby://")) {
            return Optional.of(DERBY_CLIENT);
        }
        String[] parts = lower.split(":", 3);
        return Optional.ofNullable(parts.length < 2 ? null : DRIVERS_BY_VENDOR.get(parts[1]));
    }
}
