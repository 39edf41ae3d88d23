package io.locker.benchmarks.transactions;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.ClientOptions;
import io.locker.benchmarks.clients.ComparedClient;
import io.locker.benchmarks.clients.Competitor;
import io.locker.benchmarks.clients.SqlConnections;
import io.locker.benchmarks.lab.AddedRoundTrip;
import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.MedianAndRange;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.peers.Servers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Times {@code @Locked(guard = true) @Transactional} beside other ways to lock the same transaction. A call reads and
 * writes one account, or two for a transfer. A proxy delays each round trip, and the servers force each commit to their
 * disks. The run fails if an update was lost.
 *
 * <p>Each of the {@code --setups} has servers of its own: {@code postgresql} and {@code mariadb} keep the accounts and
 * the locks in one database, and {@code redis} keeps the accounts in PostgreSQL. With {@code quarkus}, the setup
 * {@code postgresql} also times the Quarkus application.
 *
 * <p>Each way is warmed up for {@code --warmup-millis}. The ways of a setup then take turns in each shape, for
 * {@code --rounds} of {@code --millis}.
 */
public final class TransactionsTrial implements Trial {
    private static final List<String> SETUPS = List.of("postgresql", "quarkus", "mariadb", "redis");
    private static final String LOCKED = "`@Locked`";
    private static final String GUARDED = "with `guard = true`";

    private final List<String> setups;
    private final Duration delay;
    private final int rounds;
    private final Duration length;
    private final Duration warmUp;
    private final Servers servers;
    private long changes;

    /**
     * Reads the settings.
     *
     * @param settings what was given
     */
    public TransactionsTrial(Settings settings) {
        setups = settings.choices("setups", String.join(",", SETUPS), SETUPS);
        delay = Duration.ofNanos(1_000L * settings.number("delay-micros", 1_000));
        rounds = settings.number("rounds", 3);
        length = Duration.ofMillis(settings.number("millis", 2_000));
        warmUp = Duration.ofMillis(settings.number("warmup-millis", 15_000));
        servers = new Servers(settings);
        if (setups.contains("quarkus") && !setups.contains("postgresql")) {
            throw new IllegalArgumentException("Quarkus is timed only together with postgresql. setups=" + setups);
        }
    }

    @Override
    public void run(Report report) throws Exception {
        if (setups.contains("quarkus")) {
            QuarkusBank.requireBuilt();
        }
        report.note("A proxy adds " + Report.millis(AddedRoundTrip.measure(delay)) + " ms to each round trip.");
        for (String setup : setups) {
            if (!setup.equals("quarkus")) {
                try (Servers own = servers.another()) {
                    run(setup, own, report);
                }
            }
        }
    }

    private void run(String setup, Servers own, Report report) throws Exception {
        Backend backend = setup.equals("mariadb") ? Backend.MYSQL : Backend.POSTGRESQL;
        createAccounts(own.address(backend), backend);
        changes = 0;
        Servers.Proxied database = own.behindProxy(backend, delay);
        Servers.Proxied locks = setup.equals("redis") ? own.behindProxy(Backend.REDIS, delay) : database;
        Competitor competitor = switch (setup) {
            case "postgresql" -> Competitor.SPRING_JDBC;
            case "mariadb" -> Competitor.SPRING_MYSQL;
            default -> Competitor.REDISSON_RLOCK;
        };
        boolean hasQuarkus = setup.equals("postgresql") && setups.contains("quarkus");
        try (DelayProxy _ = database.proxy();
                DelayProxy _ = locks.proxy();
                SpringBank spring = new SpringBank(database.address(), locks.address());
                ComparedClient peer = competitor.open(locks.address(), ClientOptions.DEFAULTS);
                QuarkusBank quarkus = hasQuarkus ? new QuarkusBank(database.address()) : null) {
            Map<String, Way> ways = waysOf(setup, spring, peer);
            if (quarkus != null) {
                ways.put("Quarkus, " + LOCKED, quarkus.way(false));
                ways.put("Quarkus, " + GUARDED, quarkus.way(true));
            }
            measure(setup, ways, report);
        }
        requireNoLostUpdate(own.address(backend));
    }

    private static Map<String, Way> waysOf(String setup, SpringBank spring, ComparedClient peer) {
        Map<String, Way> ways = new LinkedHashMap<>();
        if (setup.equals("redis")) {
            ways.put("Redisson's `RLock`", spring.around(peer));
        } else {
            boolean isPostgres = setup.equals("postgresql");
            ways.put("`SELECT FOR UPDATE`", spring.rowLocks());
            ways.put(
                    isPostgres ? "`pg_advisory_xact_lock`" : "`GET_LOCK`",
                    isPostgres ? spring.advisoryLocks() : spring.namedLocks());
            ways.put("Spring's `JdbcLockRegistry`", spring.around(peer));
        }
        ways.put(LOCKED, spring.locked());
        ways.put(GUARDED, spring.guarded());
        return ways;
    }

    private void measure(String setup, Map<String, Way> ways, Report report) throws Exception {
        // Only parallel calls come often enough for the compiler. These two shapes cover one name, two, and waiting.
        for (Way way : ways.values()) {
            rate(way, Shape.OVERLAPPING, warmUp.dividedBy(2));
            rate(way, Shape.ONE_IN_PARALLEL, warmUp.dividedBy(2));
        }
        Map<String, List<Double>> rates = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Shape shape : Shape.values()) {
                for (Map.Entry<String, Way> way : Rounds.order(ways.entrySet(), round)) {
                    rates.computeIfAbsent(way.getKey() + shape, _ -> new ArrayList<>())
                            .add(rate(way.getValue(), shape, length));
                }
            }
        }
        List<List<String>> rows = new ArrayList<>();
        for (String way : ways.keySet()) {
            List<String> row = new ArrayList<>(List.of(way));
            for (Shape shape : Shape.values()) {
                MedianAndRange rate = MedianAndRange.of(Objects.requireNonNull(rates.get(way + shape)), each -> each);
                report.keep(setup + "/" + way + "/" + shape.name(), rate.median());
                row.add(rate.format("%,.0f"));
            }
            rows.add(row);
        }
        Stream<String> shapes = Stream.of(Shape.values()).map(shape -> shape.label);
        report.table(
                Stream.concat(Stream.of("Calls a second, " + setup), shapes).toList(), rows);
    }

    private double rate(Way way, Shape shape, Duration time) throws Exception {
        Way.Calls calls = way.run(shape, time);
        changes += calls.count() * shape.size;
        return calls.rate();
    }

    private static void createAccounts(String address, Backend backend) throws SQLException {
        int last = Shape.ALL_ACCOUNTS - 1;
        String ids = backend == Backend.MYSQL ? "seq_0_to_" + last : "generate_series(0, " + last + ") as seq";
        try (Connection connection = SqlConnections.connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute("create table account (id int primary key, balance bigint not null)");
            statement.execute("insert into account select seq, 0 from " + ids);
        }
    }

    private void requireNoLostUpdate(String address) throws SQLException {
        try (Connection connection = SqlConnections.connect(address);
                Statement statement = connection.createStatement();
                ResultSet sum = statement.executeQuery("select sum(balance) from account")) {
            if (!sum.next() || sum.getLong(1) != changes) {
                throw new IllegalStateException("An update was lost. changes=" + changes + " sum=" + sum.getLong(1));
            }
        }
    }
}
