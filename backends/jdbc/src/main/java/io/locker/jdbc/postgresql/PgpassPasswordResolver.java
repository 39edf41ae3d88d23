package io.locker.jdbc.postgresql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Looks up each host of an address in {@code ~/.pgpass}, as {@code psql} does. The driver would look for one line that
 * names all hosts together.
 */
final class PgpassPasswordResolver {
    private static final String SCHEME = "jdbc:postgresql://";
    private static final String PASSWORD = PGProperty.PASSWORD.getName();

    private PgpassPasswordResolver() {}

    /** Returns one address for each password, so that no server is shown that of another. Reads the file anew. */
    static List<PostgresAddress> splitByPassword(PostgresAddress address) {
        int slash = address.url().lastIndexOf('/');
        String database = address.url().substring(slash);
        String[] hosts = address.url().substring(SCHEME.length(), slash).split(",", -1);
        if (hosts.length == 1 || address.settings().containsKey(PASSWORD)) {
            return List.of(address);
        }
        Properties given = new Properties();
        given.putAll(address.settings());
        Map<Optional<String>, String> hostsByPassword = new LinkedHashMap<>();
        for (String host : hosts) {
            Optional<String> password = Optional.ofNullable(Driver.parseURL(SCHEME + host + database, given))
                    .map(found -> found.getProperty(PASSWORD));
            hostsByPassword.merge(password, host, (earlier, next) -> earlier + "," + next);
        }
        List<PostgresAddress> parts = new ArrayList<>();
        hostsByPassword.forEach((password, servers) -> {
            Map<String, String> settings = new HashMap<>(address.settings());
            password.ifPresent(found -> settings.put(PASSWORD, found));
            parts.add(new PostgresAddress(
                    SCHEME + servers + database, settings, address.options(), address.connections(), address.shown()));
        });
        return parts;
    }
}
