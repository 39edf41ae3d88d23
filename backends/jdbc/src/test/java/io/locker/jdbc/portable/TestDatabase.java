package io.locker.jdbc.portable;

import io.locker.jdbc.connection.SchemaRepair.Policy;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.Await;
import io.locker.testkit.VersionedStoreSubject;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.VersionedLockSubject;
import io.locker.testsupport.server.H2LaunchConfig;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.TestDataSources;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/** A table for one test, in a database that tests share. */
record TestDatabase(String url, String prefix) implements VersionedStoreSubject {
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    static TestDatabase at(String url) {
        return new TestDatabase(url, "t" + ProcessHandle.current().pid() + "_" + NUMBERS.incrementAndGet());
    }

    /** Returns the URL of a new H2 database that ends with its last connection. */
    static String newH2Url() {
        return "jdbc:h2:mem:locks" + NUMBERS.incrementAndGet();
    }

    static TestDatabase h2() {
        return at(newH2Url() + ";DB_CLOSE_DELAY=-1");
    }

    static TestDatabase h2Server() {
        return at(TestServers.shared(new H2LaunchConfig()).url());
    }

    static TestDatabase hsqldb() {
        return at("jdbc:hsqldb:mem:locks" + NUMBERS.incrementAndGet());
    }

    static TestDatabase derby() {
        return at(Derby.URL);
    }

    /** Creates the database once, because that is slow and fails if threads race for it. */
    private static final class Derby {
        static final String URL = create("jdbc:derby:memory:locks");

        private static String create(String url) {
            at(url + ";create=true").run("create table first_table (id int)");
            return url;
        }
    }

    static TestDatabase postgres() {
        return at(url("postgresql", TestServers.shared(PostgresLaunchConfig.PLAIN), ""));
    }

    static TestDatabase mariaDb() {
        TestServer server = TestServers.shared(new MariaDbLaunchConfig());
        at(url("mariadb", server, "/")).run("create database if not exists locker_portable");
        return at(url("mariadb", server, "/locker_portable"));
    }

    private static String url(String driver, TestServer server, String path) {
        URI uri = URI.create(server.url());
        return "jdbc:" + driver + "://" + uri.getHost() + ":" + uri.getPort() + (path.isEmpty() ? uri.getPath() : path)
                + "?user=" + uri.getUserInfo().replaceFirst(":", "&password=");
    }

    static OpenRequest request(String address) {
        return new OpenRequest(BackendUri.parse(address), Await.SOON, TimeSource.system());
    }

    String address() {
        return url + "?locker.prefix=" + prefix;
    }

    JdbcOptions options() {
        return JdbcOptions.defaults().withPrefix(prefix);
    }

    DataSource dataSource() {
        return TestDataSources.of(url);
    }

    /** Builds the address itself, because the parser refuses those of PostgreSQL and MariaDB. */
    @Override
    public VersionedStore connect(TimeSource time) {
        BackendUri uri = new BackendUri("jdbc", url.substring("jdbc:".length()), Map.of("locker.prefix", prefix));
        OpenRequest request = new OpenRequest(uri, Await.SOON, time);
        return SqlStore.open(new JdbcAddress(request, true).newRequests(), prefix, true, Policy.INSTALL, request);
    }

    /** Returns a subject that other processes can reach if the database is an H2 server. */
    LockSubject lockSubject() {
        return new VersionedLockSubject(this) {
            @Override
            public Optional<String> address() {
                return url.startsWith("jdbc:h2:tcp:") ? Optional.of(TestDatabase.this.address()) : Optional.empty();
            }
        };
    }

    void run(String... statements) {
        try (Connection connection = dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("A statement failed.", e);
        }
    }

    /** Frees a database in memory that has only this table. */
    @Override
    public void close() {
        if (url.matches("jdbc:(h2|hsqldb):mem:.*")) {
            run("shutdown");
        }
    }
}
