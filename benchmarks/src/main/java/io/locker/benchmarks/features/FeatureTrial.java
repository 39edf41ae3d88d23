package io.locker.benchmarks.features;

import io.locker.benchmarks.clients.Backend;
import io.locker.benchmarks.clients.SqlConnections;
import io.locker.benchmarks.features.FeatureTable.Cell;
import io.locker.benchmarks.features.FeatureTable.Column;
import io.locker.benchmarks.features.FeatureTable.Figures;
import io.locker.benchmarks.lab.AddedRoundTrip;
import io.locker.benchmarks.lab.DelayProxy;
import io.locker.benchmarks.lab.Report;
import io.locker.benchmarks.lab.Rounds;
import io.locker.benchmarks.lab.Samples;
import io.locker.benchmarks.lab.Settings;
import io.locker.benchmarks.lab.Trial;
import io.locker.benchmarks.peers.Servers;
import io.locker.guards.jdbc.JdbcGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Times each feature through Java on each backend, and through the other interfaces on the last backend.
 *
 * <p>The method:
 *
 * <ul>
 *   <li>Calls follow each other at once, and do no work. Ticks are therefore offered ahead of their time. Free locks
 *       and merge points have new names. The warm-up is short, so the times include code that is not yet compiled.
 *   <li>Another client has the other holds, holds the listed locks, and runs each tick that is then skipped. The
 *       callers and candidates of one row are threads of one client.
 *   <li>A guarded write locks its rows, checks their tokens and updates them, in a PostgreSQL of its own.
 *   <li>Spring and Quarkus use their annotations, and Spring lists locks with the actuator's endpoint.
 *       {@code @WhileLeader} is not timed, because it pauses between two leads.
 *   <li>The command starts a JVM for each call, and its job has {@code --once-per}. A listing by HTTP returns only the
 *       names.
 *   <li>On MongoDB, Locker deletes free locks later, so one row can include the requests of another. To avoid that,
 *       select the row with {@code --features}.
 * </ul>
 *
 * <p>The settings:
 *
 * <ul>
 *   <li>{@code --backends}: where Java runs. The other interfaces run on the last of these backends, if they can use
 *       it.
 *   <li>{@code --interfaces}, {@code --features}: the further columns, and the rows, such as {@code spring,http} and
 *       {@code tick,skip}.
 *   <li>{@code --rounds}, {@code --millis}: the number of alternating rounds, and each cell's time in a round. An
 *       earlier round does not count.
 *   <li>{@code --warmup-millis}: how long each column takes plain locks before the rounds.
 * </ul>
 */
public final class FeatureTrial implements Trial {
    private static final String USUAL_BACKENDS = "redis,postgresql,mongodb,etcd,zookeeper,locker";

    private final List<Backend> backends;
    private final List<Api> apis;
    private final List<Row> rows;
    private final Duration warmUp;
    private final int rounds;
    private final Duration length;
    private final Duration delay;
    private final Path checkout;
    private final Servers servers;
    private final FeatureTable table = new FeatureTable();

    /** Reads the settings. Java's plain lock is always measured, because it is the unit. */
    public FeatureTrial(Settings settings) {
        backends =
                settings
                        .choices("backends", USUAL_BACKENDS, List.of((USUAL_BACKENDS + ",mysql").split(",", -1)))
                        .stream()
                        .map(title -> Backend.valueOf(title.toUpperCase(Locale.ROOT)))
                        .distinct()
                        .toList();
        List<String> chosenApis =
                choose(settings, "interfaces", Stream.of(Api.values()).map(Api::title));
        apis = Stream.of(Api.values())
                .filter(api -> api == Api.JAVA || chosenApis.contains(api.title()))
                .filter(api -> api.reaches(backends.get(backends.size() - 1)))
                .toList();
        List<String> features =
                choose(settings, "features", Stream.of(Feature.values()).map(Feature::title));
        rows = Row.ALL.stream()
                .filter(row -> row.equals(Row.PLAIN_LOCK)
                        || features.contains(row.feature().title()))
                .toList();
        warmUp = Duration.ofMillis(settings.number("warmup-millis", 1_000));
        rounds = settings.number("rounds", 3);
        length = Duration.ofMillis(settings.number("millis", 100));
        delay = Duration.ofMillis(settings.number("delay", 1));
        checkout = Path.of(settings.text("checkout", ".")).toAbsolutePath();
        servers = new Servers(settings);
    }

    private static List<String> choose(Settings settings, String name, Stream<String> titles) {
        List<String> all = titles.toList();
        return settings.choices(name, String.join(",", all), all);
    }

    @Override
    public void run(Report report) throws Exception {
        if (apis.contains(Api.QUARKUS) && !Files.exists(checkout.resolve(Api.QUARKUS_JAR))) {
            throw new IllegalStateException("The Quarkus application is missing; build it as"
                    + " docs/evidence/performance.md says, or leave it out of --interfaces. path="
                    + checkout.resolve(Api.QUARKUS_JAR));
        }
        report.note("A proxy adds " + Report.millis(AddedRoundTrip.measure(delay)) + " ms to each round trip.");
        Backend last = backends.get(backends.size() - 1);
        report.note("A column with the name of a backend is Java's. The other interfaces use " + last.title() + ":.");
        try (Servers databases = servers.another()) {
            createTables(databases.address(Backend.POSTGRESQL));
            for (Backend backend : backends) {
                long begin = System.nanoTime();
                try (servers;
                        BackendRun run = new BackendRun(backend)) {
                    run.measure(databases, backend == last ? apis : List.of(Api.JAVA));
                }
                report.print(backend.title() + " took " + (System.nanoTime() - begin) / 1_000_000_000 + " s.");
            }
        }
        table.print(report);
    }

    private static void createTables(String address) throws SQLException {
        try (Connection connection = SqlConnections.connect(address);
                Statement statement = connection.createStatement()) {
            new JdbcGuard().createTable(connection);
            statement.execute("create table if not exists stock as"
                    + " select id, 0 as quantity from generate_series(0, 199) as id");
        }
    }

    /** The measurements on one backend, with their proxies and callers. */
    private final class BackendRun implements AutoCloseable {
        private final Backend backend;
        private final List<DelayProxy> proxies = new ArrayList<>();
        private final Map<Api, Caller> callers = new EnumMap<>(Api.class);

        BackendRun(Backend backend) {
            this.backend = backend;
        }

        void measure(Servers databases, List<Api> interfaces) throws Exception {
            String database = SqlConnections.jdbc(through(databases.behindProxy(Backend.POSTGRESQL, delay)));
            try (Stage stage = new Stage(servers.address(backend), database)) {
                stage.hold(rows);
                List<Cell> cells = new ArrayList<>();
                for (Api api : interfaces) {
                    String address = through(
                            api.usesHttp() ? servers.httpBehindProxy(delay) : servers.behindProxy(backend, delay));
                    callers.put(api, api.open(new Caller.Setup(address, database, stage.job(api)), checkout));
                    Column column = new Column(api, backend);
                    Figures _ = round(new Cell(Row.PLAIN_LOCK, column), stage, warmUp);
                    rows.stream().filter(api::offers).forEach(row -> cells.add(new Cell(row, column)));
                }
                Rounds.alternate(cells, 1, rounds, cell -> round(cell, stage, length))
                        .forEach((cell, all) -> table.put(
                                cell,
                                new Figures(Samples.pool(all, Figures::nanos), Samples.pool(all, Figures::requests))));
            }
        }

        private String through(Servers.Proxied server) {
            proxies.add(server.proxy());
            return server.address();
        }

        /** Makes at least one call. */
        private Figures round(Cell cell, Stage stage, Duration time) throws Exception {
            Caller caller = Objects.requireNonNull(callers.get(cell.column().api()));
            LongStream.Builder nanos = LongStream.builder();
            LongStream.Builder requests = LongStream.builder();
            long end = System.nanoTime() + time.toNanos();
            do {
                Call call = stage.next(cell.row(), cell.column().api());
                long sent = requests();
                long begin = System.nanoTime();
                caller.perform(call);
                nanos.add(System.nanoTime() - begin);
                requests.add(requests() - sent);
            } while (System.nanoTime() - end < 0);
            return new Figures(Samples.of(nanos.build()), Samples.of(requests.build()));
        }

        private long requests() {
            return proxies.stream().mapToLong(DelayProxy::requests).sum();
        }

        @Override
        public void close() throws IOException {
            callers.values().forEach(Caller::close);
            for (DelayProxy proxy : proxies) {
                proxy.close();
            }
        }
    }
}
