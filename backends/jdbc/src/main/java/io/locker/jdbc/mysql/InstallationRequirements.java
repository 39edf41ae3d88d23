package io.locker.jdbc.mysql;

import io.locker.jdbc.connection.ConnectionSource.Purpose;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an installation needs, for both a client and {@code locker doctor}. An installation cannot be rolled back, so
 * the doctor cannot simply try one. {@link ServerSettings} has what every connection needs.
 */
final class InstallationRequirements {
    /** The creator of a procedure may execute it by default. */
    private static final List<String> PRIVILEGES =
            List.of("CREATE", "CREATE ROUTINE", "SELECT", "INSERT", "UPDATE", "DELETE");

    private static final MysqlStatement SESSION = MysqlStatement.of(
            "show session variables where variable_name in ('sql_mode', 'tx_read_only', 'transaction_read_only')");

    /** Finds the privileges and the pattern of databases in a line of SHOW GRANTS. */
    private static final Pattern GRANT = Pattern.compile("GRANT (.+?) ON (?:\\*|[`\"]?(.+?)[`\"]?)\\.");

    private InstallationRequirements() {}

    /** Refuses a server on which an installation is certain to fail. */
    static void requireSuitableSession(MysqlRequestSender sender) {
        for (Map.Entry<String, String> variable : sender.ask(Purpose.REQUEST, SESSION, ServerSettings::read)) {
            String field = variable.getKey() + "=" + variable.getValue();
            if (variable.getValue().contains("ORACLE")) {
                throw sender.errors().failed(new SQLException(field, "0A000"), false);
            }
            if (variable.getValue().equals("ON")) {
                throw sender.errors().failed(new SQLException(field, "25006", MysqlErrors.READ_ONLY), false);
            }
        }
    }

    /** Returns the privileges that no grant gives this user anywhere in the database. */
    static List<String> missingPrivileges(MysqlRequestSender sender, String database) {
        Set<String> granted = new HashSet<>();
        for (String line : sender.ask(Purpose.REQUEST, MysqlStatement.of("show grants"), row -> row.getString(1))) {
            Matcher grant = GRANT.matcher(line);
            if (grant.lookingAt() && (grant.group(2) == null || matches(sender, database, grant.group(2)))) {
                granted.addAll(List.of(grant.group(1).split(", ", -1)));
            }
        }
        return granted.contains("ALL PRIVILEGES")
                ? List.of()
                : PRIVILEGES.stream()
                        .filter(needed -> !granted.contains(needed))
                        .toList();
    }

    private static boolean matches(MysqlRequestSender sender, String database, String pattern) {
        MysqlStatement like = MysqlStatement.of(
                "select lower(convert(? using utf8mb4)) like lower(convert(? using utf8mb4)) escape '|'",
                database,
                pattern.replace('\\', '|'));
        return sender.ask(Purpose.REQUEST, like, row -> row.getBoolean(1)).getFirst();
    }
}
