package io.locker.jdbc.mysql;

import java.util.StringJoiner;

/**
 * Writes out the lists of keys with which the procedure {@code swap_batch} serves a group of swaps in one statement. A
 * list in a procedure has a fixed length, so a smaller group repeats its last key.
 *
 * <p>A statement costs MySQL far more than a row, above all with a subquery. A join with a derived table would slow
 * down small batches, and {@code JSON_TABLE} is reported to crash MySQL (Pomelo.EntityFrameworkCore.MySql, pull request
 * 1791).
 */
final class BatchKeyLists {
    /** The server evaluates each item of a list, so longer lists would slow down small batches. */
    private static final int GROUP_SIZE = 16;

    private BatchKeyLists() {}

    /** Replaces the placeholders that list the first names, or their stripes, in a variable with one name a line. */
    static String expand(String sql) {
        return sql.replace("@group size@", Integer.toString(GROUP_SIZE))
                .replaceAll("@names in (\\w+)@", list("", ""))
                .replaceAll("@stripes in (\\w+)@", list("crc32(", ") % 256"));
    }

    private static String list(String beforeName, String afterName) {
        StringJoiner list = new StringJoiner(",");
        for (int line = 1; line <= GROUP_SIZE; line++) {
            String name = "substring_index(substring_index($1, x'0a', " + line + "), x'0a', -1)";
            list.add("\n            " + beforeName + name + afterName);
        }
        return list.toString();
    }
}
