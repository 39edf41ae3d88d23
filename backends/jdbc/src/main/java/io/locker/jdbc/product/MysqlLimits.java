package io.locker.jdbc.product;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.hosts.ConnectionLimit;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Guarantee;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the limits that a MySQL or MariaDB server sets on connections and statements. */
final class MysqlLimits {
    private static final Pattern HOURLY =
            Pattern.compile("\\b(MAX_(QUERIES|UPDATES|CONNECTIONS)_PER_HOUR) ([1-9][0-9]{0,17})");

    /** The session's value is the account's own limit, if it has one. Each user may list its own connections. */
    private static final String CONNECTIONS = """
            select @@max_connections, @@max_user_connections, count(*) from information_schema.processlist
            where user = (select user from information_schema.processlist where id = connection_id())""";

    private final ServerQueries queries;
    private final Checkup checkup;

    MysqlLimits(ServerQueries queries, Checkup checkup) {
        this.queries = queries;
        this.checkup = checkup;
    }

    void examine() {
        for (Runnable check : List.<Runnable>of(this::examineHourlyLimits, this::examineConnections)) {
            try {
                check.run();
            } catch (NotPermittedException | BackendUnavailableException e) {
                checkup.notChecked(Check.CAPACITY, "The server did not report its limits. detail=" + e.getMessage());
            }
        }
    }

    /** The account's definition has the hash of its password, so no result may quote it. */
    private void examineHourlyLimits() {
        Matcher limit = HOURLY.matcher(String.join(" ", queries.column("show create user current_user()")));
        while (limit.find()) {
            String field = " " + limit.group(1) + "=" + limit.group(3);
            if (Long.parseLong(limit.group(3)) < hourlyNeed(limit.group(2))) {
                checkup.finding(
                        Check.CAPACITY,
                        "A few clients can use up the account's hourly limit, and then lose their locks." + field,
                        Guarantee.PROGRESS,
                        "Run ALTER USER ... WITH " + limit.group(1) + " 0.");
            } else {
                checkup.notChecked(
                        Check.CAPACITY, "The server does not show how much of an hourly limit is used." + field);
            }
        }
    }

    /** Allows for a holder and a waiter, each with 50 polls and 5 writes a second, and 5 logins a minute. */
    private static long hourlyNeed(String resource) {
        return switch (resource) {
            case "QUERIES" -> 360_000;
            case "UPDATES" -> 36_000;
            default -> 600;
        };
    }

    private void examineConnections() {
        for (List<String> row : queries.rows(CONNECTIONS)) {
            long ofAccount = number(row.get(1));
            if (ofAccount > 0) {
                new ConnectionLimit("MAX_USER_CONNECTIONS", number(row.get(2)), ofAccount).examine(checkup);
            }
            long ofServer = number(row.getFirst());
            if (ofServer > 0) {
                for (List<String> status : queries.rows("show global status like 'Threads_connected'")) {
                    new ConnectionLimit("max_connections", number(status.get(1)), ofServer).examine(checkup);
                }
            }
        }
    }

    /** Returns zero, which stands for no limit, if the server reports no number. */
    private static long number(String text) {
        return text.matches("[0-9]{1,15}") ? Long.parseLong(text) : 0;
    }
}
