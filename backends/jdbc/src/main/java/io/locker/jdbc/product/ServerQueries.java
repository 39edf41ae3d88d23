package io.locker.jdbc.product;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs queries about a server on the connections of either kind of store, and throws that store's exceptions. */
public interface ServerQueries {

    /** Returns the rows of a query, each in the form of {@link #texts}. */
    List<List<String>> rows(String query);

    /** Returns the first column of each row. */
    default List<String> column(String query) {
        return rows(query).stream().map(row -> row.getFirst()).toList();
    }

    /** Returns the rows of a query for names and values. */
    default Map<String, String> variables(String query) {
        Map<String, String> variables = new HashMap<>();
        rows(query).forEach(row -> variables.put(row.get(0), row.get(1)));
        return variables;
    }

    /** Returns the columns of the current row, with an empty text for null. */
    static List<String> texts(ResultSet row) throws SQLException {
        List<String> texts = new ArrayList<>();
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            texts.add(Objects.requireNonNullElse(row.getString(column), ""));
        }
        return texts;
    }
}
