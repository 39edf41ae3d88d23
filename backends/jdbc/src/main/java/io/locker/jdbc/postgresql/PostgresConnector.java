package io.locker.jdbc.postgresql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Opens connections, and gives the driver one host at a time. With all hosts at once, the driver would let a silent one
 * use up the time of the others, and would look in {@code ~/.pgpass} for one line that names them all.
 */
final class PostgresConnector {
    private static final long MILLISECOND = 1_000_000;

    private final PostgresAddress address;
    private final Driver driver;
    private volatile String lastPrimary;

    PostgresConnector(PostgresAddress address, Driver driver) {
        this.address = address;
        this.driver = driver;
        lastPrimary = address.urls().get(0);
    }

    /**
     * Tries the hosts in turn, from the last primary on. Each has an equal share of the time that is left. One that was
     * slow to fail gets a second try with the time that the others did not need.
     *
     * @param unlessSet settings of the driver, unless the address has them
     */
    Connection connect(long deadline, Map<String, String> unlessSet) throws SQLException {
        List<String> urls = new ArrayList<>(address.urls());
        Collections.rotate(urls, -urls.indexOf(lastPrimary));
        int hosts = urls.size();
        SQLException failure = null;
        for (int at = 0; at < urls.size() && (at == 0 || deadline - System.nanoTime() > 0); at++) {
            long began = System.nanoTime();
            long share = Math.max(MILLISECOND, (deadline - began) / Math.max(1, hosts - at));
            try {
                return connect(urls.get(at), Duration.ofNanos(share), unlessSet);
            } catch (SQLException e) {
                // What a server said tells more than that another one is away.
                failure = failure == null || PostgresErrors.isBroken(failure) ? e : failure;
            }
            if (at < hosts - 1 && urls.size() == hosts && System.nanoTime() - began > share / 2) {
                urls.add(urls.get(at));
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private Connection connect(String url, Duration timeout, Map<String, String> unlessSet) throws SQLException {
        Properties properties = address.properties(timeout);
        unlessSet.forEach(properties::putIfAbsent);
        Connection connection = driver.connect(url, properties);
        if (connection == null) {
            throw new SQLException("The driver does not know such a URL.");
        }
        if (PostgresAddress.PRIMARY.equals(PGProperty.TARGET_SERVER_TYPE.getOrDefault(properties))) {
            lastPrimary = url;
        }
        return connection;
    }
}
