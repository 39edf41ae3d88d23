package io.locker.spi;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code jdbc:} addresses. Each driver has a syntax of its own, so the URL is kept as it is. Only Locker's
 * parameters, which come last, are taken from it.
 */
final class JdbcUrlParser {
    static final String SCHEME = "jdbc";

    private static final Pattern OWN_PARAMETER =
            Pattern.compile("(?i)[?&;](locker\\.[a-z]*+|passwordFile)=([^?&;]*+)(?:;$)?");

    /** Only SQLite also matches behind a wrapping driver; the others get their native store through it. */
    private static final Pattern OWN_BACKEND =
            Pattern.compile("(?i)(?:(?:[a-z0-9-]++:){1,2}?(?=sqlite:))?(postgresql|mysql|mariadb|sqlite):");

    private JdbcUrlParser() {}

    static boolean isJdbc(String address) {
        return address.regionMatches(true, 0, SCHEME + ":", 0, SCHEME.length() + 1);
    }

    static BackendUri parse(String address) {
        String url = address.substring(SCHEME.length() + 1);
        refuseOwnBackend(url);
        Map<String, String> parameters = new LinkedHashMap<>();
        Matcher own = OWN_PARAMETER.matcher(url);
        int urlEnd = own.find() ? own.start() : url.length();
        for (int at = urlEnd; at < url.length(); at = own.end()) {
            if (!own.region(at, url.length()).lookingAt()
                    || parameters.put(own.group(1), BackendUri.decode(own.group(2))) != null) {
                throw new IllegalArgumentException("Locker's parameters must follow all parameters of the JDBC driver,"
                        + " and must not be repeated.");
            }
        }
        return new BackendUri(SCHEME, url.substring(0, urlEnd), parameters);
    }

    /** The backend's own address uses the same driver, and also finds the primary and checks the parameters. */
    private static void refuseOwnBackend(String url) {
        Matcher database = OWN_BACKEND.matcher(url);
        if (database.lookingAt()) {
            String hint = switch (database.group(1).toLowerCase(Locale.ROOT)) {
                case "postgresql" -> "remove jdbc: and keep the rest, as in postgresql://host/database";
                case "sqlite" -> "name a directory, as in file:/var/lib/app/locks";
                default -> "name the hosts and the database, as in mysql://host1,host2/database";
            };
            throw new IllegalArgumentException(
                    "This database has a backend of its own, which takes no JDBC URL. hint=" + hint);
        }
    }
}
