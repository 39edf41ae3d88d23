package io.locker.benchmarks.peers;

import io.locker.benchmarks.lab.WireProtocol;
import io.locker.benchmarks.server.ComparedClientKind;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Who is compared, by the name that the settings and the tables use. */
enum ComparedLibrary {
    LOCKER_REDIS(Store.REDIS, "`redis:`"),
    REDISSON_RLOCK(Store.REDIS, "Redisson `RLock`"),
    REDISSON_FAIR(Store.REDIS, "Redisson `RFairLock`"),
    REDISSON_FENCED(Store.REDIS, "Redisson `RFencedLock`"),
    SPRING_REDIS(Store.REDIS, "Spring on Redis, polling"),
    SPRING_REDIS_PUBSUB(Store.REDIS, "Spring on Redis"),
    LOCKER_POSTGRESQL(Store.POSTGRESQL, "`postgresql:`"),
    SPRING_JDBC(Store.POSTGRESQL, "Spring on PostgreSQL"),
    PG_ADVISORY(Store.POSTGRESQL, "advisory lock"),
    LOCKER_MYSQL(Store.MYSQL, "`mariadb:`"),
    SPRING_MYSQL(Store.MYSQL, "Spring on MariaDB"),
    LOCKER_ETCD(Store.ETCD, "`etcd:`"),
    JETCD(Store.ETCD, "jetcd"),
    LOCKER_ZOOKEEPER(Store.ZOOKEEPER, "`zookeeper:`"),
    CURATOR(Store.ZOOKEEPER, "Curator"),
    LOCKER_SERVER(Store.LOCKER, "`locker:`");

    private final Store store;
    private final String label;

    ComparedLibrary(Store store, String label) {
        this.store = store;
        this.label = label;
    }

    /** Where the locks live. */
    enum Store {
        REDIS(WireProtocol.REDIS),
        POSTGRESQL(WireProtocol.POSTGRESQL),
        MYSQL(WireProtocol.MYSQL),
        ETCD(WireProtocol.HTTP),
        ZOOKEEPER(WireProtocol.ZOOKEEPER),
        LOCKER(WireProtocol.HTTP);

        private final WireProtocol protocol;

        Store(WireProtocol protocol) {
            this.protocol = protocol;
        }

        WireProtocol protocol() {
            return protocol;
        }

        /** Returns the name in settings, such as {@code redis}. */
        String title() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Says whether the server is made for coordination, and is not a database. */
        boolean isService() {
            return this == ETCD || this == ZOOKEEPER || this == LOCKER;
        }
    }

    /** Returns the name for the page, in Markdown. */
    String label() {
        return label;
    }

    Store store() {
        return store;
    }

    /** Opens a client; without a lease it has the one that the library has unless told otherwise. */
    ComparedLocks open(String address, Optional<Duration> lease) throws Exception {
        return open(address, lease, false);
    }

    /** The same, and says whether Locker may keep locks. */
    ComparedLocks open(String address, Optional<Duration> lease, boolean keepsLocks) throws Exception {
        return switch (this) {
            case LOCKER_REDIS, LOCKER_POSTGRESQL, LOCKER_MYSQL, LOCKER_ETCD, LOCKER_ZOOKEEPER, LOCKER_SERVER ->
                LockerStoreLocks.open(address, lease, keepsLocks);
            case REDISSON_RLOCK -> RedissonLocks.plain(address, lease);
            case REDISSON_FAIR -> RedissonLocks.fair(address, lease);
            case REDISSON_FENCED -> RedissonLocks.fenced(address, lease);
            case SPRING_REDIS -> SpringRedisLocks.polling(address, lease);
            case SPRING_REDIS_PUBSUB -> SpringRedisLocks.listening(address, lease);
            case SPRING_JDBC, SPRING_MYSQL -> SpringJdbcLocks.open(address, lease);
            case JETCD -> ServiceLocks.open(ComparedClientKind.ETCD_LOCK, address);
            case CURATOR -> ServiceLocks.open(ComparedClientKind.CURATOR, address);
            case PG_ADVISORY -> new PostgresAdvisoryLocks(address);
        };
    }

    /** Returns the name, such as {@code pg-advisory}. */
    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Reads names that are separated by commas; the name of a store stands for all of it. */
    static List<ComparedLibrary> parse(String text) {
        return parse(text, List.of(values()));
    }

    /** The same, but the name of a store stands only for those of {@code usual} that work on it. */
    static List<ComparedLibrary> parse(String text, List<ComparedLibrary> usual) {
        List<String> wanted = Arrays.stream(text.split(",", -1))
                .map(name -> name.equals("mariadb") ? Store.MYSQL.title() : name)
                .toList();
        List<String> known = Stream.concat(
                        Arrays.stream(values()).map(ComparedLibrary::title),
                        Arrays.stream(Store.values()).map(Store::title))
                .toList();
        for (String each : wanted) {
            if (!known.contains(each)) {
                throw new IllegalArgumentException("There is no such peer. peer=" + each + " known=" + known);
            }
        }
        return Arrays.stream(values())
                .filter(kind ->
                        wanted.contains(kind.title()) || (wanted.contains(kind.store.title()) && usual.contains(kind)))
                .toList();
    }
}
