package io.locker.benchmarks.clients;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Every way to take a lock that the benchmarks compare. */
public enum Competitor {
    LOCKER_REDIS(Backend.REDIS, "`redis:`"),
    REDISSON_RLOCK(Backend.REDIS, "Redisson `RLock`"),
    REDISSON_FAIR(Backend.REDIS, "Redisson `RFairLock`"),
    REDISSON_FENCED(Backend.REDIS, "Redisson `RFencedLock`"),
    SPRING_REDIS(Backend.REDIS, "Spring on Redis, polling"),
    SPRING_REDIS_PUBSUB(Backend.REDIS, "Spring on Redis"),
    LOCKER_POSTGRESQL(Backend.POSTGRESQL, "`postgresql:`"),
    SPRING_JDBC(Backend.POSTGRESQL, "Spring on PostgreSQL"),
    PG_ADVISORY(Backend.POSTGRESQL, "advisory lock"),
    LOCKER_MYSQL(Backend.MYSQL, "`mariadb:`"),
    SPRING_MYSQL(Backend.MYSQL, "Spring on MariaDB"),
    LOCKER_ETCD(Backend.ETCD, "`etcd:`"),
    JETCD(Backend.ETCD, "jetcd"),
    LOCKER_ZOOKEEPER(Backend.ZOOKEEPER, "`zookeeper:`"),
    CURATOR(Backend.ZOOKEEPER, "Curator"),
    LOCKER_SERVER(Backend.LOCKER, "`locker:`"),
    LOCKER_FILE(Backend.FILE, "`file:`"),
    LOCKER_KAFKA(Backend.KAFKA, "`kafka:`"),
    LOCKER_RABBITMQ(Backend.RABBITMQ, "`rabbitmq:`"),
    LOCKER_H2(Backend.H2, "`jdbc:` on H2"),
    SPRING_H2(Backend.H2, "Spring on H2"),
    LOCKER_KUBERNETES(Backend.KUBERNETES, "`kubernetes:`"),
    LOCKER_MONGODB(Backend.MONGODB, "`mongodb:`"),
    SHEDLOCK_MONGODB(Backend.MONGODB, "ShedLock on MongoDB"),
    LOCKER_DYNAMODB(Backend.DYNAMODB, "`dynamodb:` on dynalite"),
    SHEDLOCK_DYNAMODB(Backend.DYNAMODB, "ShedLock on dynalite");

    private final Backend backend;
    private final String label;

    Competitor(Backend backend, String label) {
        this.backend = backend;
        this.label = label;
    }

    /** Returns Locker's blocking API on a backend. */
    public static Competitor lockerOn(Backend backend) {
        return backend == Backend.LOCKER ? LOCKER_SERVER : valueOf("LOCKER_" + backend.name());
    }

    public Backend backend() {
        return backend;
    }

    /** Returns the name for documents, in Markdown. */
    public String label() {
        return label;
    }

    /** Returns the name in settings, such as {@code pg-advisory}. */
    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Opens a client. The address has the form that Locker takes for the backend. */
    public ComparedClient open(String address, ClientOptions options) throws Exception {
        Optional<Duration> lease = options.givenLease();
        return switch (this) {
            case REDISSON_RLOCK -> RedissonLocks.plain(address, lease);
            case REDISSON_FAIR -> RedissonLocks.fair(address, lease);
            case REDISSON_FENCED -> RedissonLocks.fenced(address, lease);
            case SPRING_REDIS -> SpringRedisLocks.polling(address, lease);
            case SPRING_REDIS_PUBSUB -> SpringRedisLocks.listening(address, lease);
            case SPRING_JDBC, SPRING_MYSQL, SPRING_H2 -> SpringJdbcLocks.open(address, lease);
            case SHEDLOCK_MONGODB -> ShedLockLocks.OnMongo.open(address, lease);
            case SHEDLOCK_DYNAMODB -> ShedLockLocks.OnDynalite.open(address, lease);
            case PG_ADVISORY -> new PostgresAdvisoryLocks(address);
            case JETCD -> new EtcdLocks(EtcdClientWithLease.open(hosts(address), lease));
            case CURATOR -> CuratorLocks.open(hosts(address), options);
            default -> LockerLocks.open(address, lease, options.keepsLocks());
        };
    }

    private static String hosts(String address) {
        return URI.create(address).getAuthority();
    }

    /**
     * Reads names that are separated by commas.
     *
     * @param offered the competitors that may be named
     * @param usual those for which the name of their backend stands
     */
    public static List<Competitor> parse(String text, List<Competitor> offered, List<Competitor> usual) {
        Map<String, List<Competitor>> known = new LinkedHashMap<>();
        for (Competitor competitor : offered) {
            known.put(competitor.title(), List.of(competitor));
        }
        usual.forEach(competitor -> known.computeIfAbsent(competitor.backend.title(), first -> new ArrayList<>())
                .add(competitor));
        Set<Competitor> chosen = new TreeSet<>();
        for (String name : text.split(",", -1)) {
            List<Competitor> named = known.get(name.equals("mariadb") ? Backend.MYSQL.title() : name);
            if (named == null) {
                throw new IllegalArgumentException(
                        "There is no such competitor. name=" + name + " known=" + known.keySet());
            }
            chosen.addAll(named);
        }
        return List.copyOf(chosen);
    }
}
