package io.locker.spring.jpa;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.JDBCException;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a value that the database has only rounded, padded or reformatted. A session remembers what it wrote, not
 * what the column stored, and that difference is not the work of another writer.
 */
final class ColumnRounding {
    private static final Column UNKNOWN = new Column(Types.NULL, "", 0, 0);
    private static final Set<Integer> INTEGERS = Set.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT);
    private static final Set<Integer> TEXTS = Set.of(
            Types.CHAR,
            Types.VARCHAR,
            Types.LONGVARCHAR,
            Types.CLOB,
            Types.NCHAR,
            Types.NVARCHAR,
            Types.LONGNVARCHAR,
            Types.NCLOB);

    private final RowReader reader;
    private final Map<String, Column> columns = new HashMap<>();

    private record Column(int jdbcType, String typeName, int precision, int scale) {
        boolean isJson() {
            return typeName.matches("(?i)jsonb?");
        }
    }

    ColumnRounding(RowReader reader) {
        this.reader = reader;
    }

    /** Returns whether the database contains the comparable value that the session has read or written. */
    boolean isStoredAs(Attribute attribute, @Nullable Object known, @Nullable Object stored) {
        return attribute.isSame(known, stored, reader.session)
                || isEquivalent(attribute, known, stored)
                || (attribute.isConverted()
                        && (attribute.isSame(attribute.roundTrip(known), stored, reader.session)
                                || isEquivalent(attribute, attribute.toColumn(known), attribute.toColumn(stored))));
    }

    /**
     * Returns whether the column may have turned a written value into the stored one by rules of its own, as for XML, a
     * network address, a time in a date column, or an empty string on Oracle.
     */
    boolean mayNormalize(Attribute attribute, @Nullable Object written, @Nullable Object stored) {
        if (written == null || stored == null) {
            return "".equals(written);
        }
        if (attribute.toColumn(written) instanceof String && !(written instanceof Enum) && !attribute.isLob()) {
            Column column = columnOf(attribute);
            return column.isJson()
                    ? !JsonEquality.isAvailable()
                    : !column.equals(UNKNOWN) && !TEXTS.contains(column.jdbcType);
        }
        Temporal writtenTime = time(written);
        Temporal storedTime = time(stored);
        return writtenTime != null
                && storedTime != null
                && Duration.between(writtenTime, storedTime).toDays() == 0
                && columnOf(attribute).jdbcType == Types.DATE;
    }

    private boolean isEquivalent(Attribute attribute, @Nullable Object known, @Nullable Object stored) {
        if (known instanceof String text && stored instanceof String other) {
            return (text.stripTrailing().equals(other.stripTrailing()) && columnOf(attribute).jdbcType == Types.CHAR)
                    || (columnOf(attribute).isJson() && JsonEquality.test(text, other));
        }
        BigDecimal knownNumber = decimal(known);
        BigDecimal storedNumber = decimal(stored);
        if (knownNumber != null && storedNumber != null) {
            return isRounded(attribute, knownNumber, storedNumber);
        }
        Temporal knownTime = time(known);
        Temporal storedTime = time(stored);
        return knownTime != null && storedTime != null && isRounded(knownTime, storedTime);
    }

    private static @Nullable BigDecimal decimal(@Nullable Object value) {
        if (value instanceof Double || value instanceof Float) {
            return Double.isFinite(((Number) value).doubleValue()) ? new BigDecimal(value.toString()) : null;
        }
        return value instanceof BigDecimal decimal ? decimal : null;
    }

    /** Returns the value as a date with a time or as a time of day, or null if it is neither. */
    @SuppressWarnings("JavaUtilDate") // entities may have such attributes
    static @Nullable Temporal time(@Nullable Object value) {
        if (value instanceof Timestamp timestamp) {
            return timestamp.toInstant();
        }
        if (value instanceof Date date) {
            return Instant.ofEpochMilli(date.getTime());
        }
        if (value instanceof Calendar calendar) {
            return calendar.toInstant();
        }
        return value instanceof Temporal time && time.isSupported(ChronoField.NANO_OF_SECOND) ? time : null;
    }

    /**
     * Drivers do not agree on how to report the precision of a time, so the stored value has to show it: whole seconds,
     * milliseconds or microseconds.
     */
    private static boolean isRounded(Temporal known, Temporal stored) {
        long unit = 1_000_000_000;
        while (stored.get(ChronoField.NANO_OF_SECOND) % unit != 0) {
            unit /= 1000;
        }
        return Duration.between(known, stored).abs().compareTo(Duration.ofNanos(unit)) < 0;
    }

    /** A number can look rounded by chance, so the column's definition decides. */
    private boolean isRounded(Attribute attribute, BigDecimal known, BigDecimal stored) {
        if (known.floatValue() == stored.floatValue() && columnOf(attribute).jdbcType == Types.REAL) {
            return true;
        }
        int digits = Math.max(0, stored.stripTrailingZeros().scale());
        if (known.stripTrailingZeros().scale() <= digits || !roundsTo(known, digits, stored)) {
            return false;
        }
        Column column = columnOf(attribute);
        return (column.jdbcType == Types.NUMERIC
                        || column.jdbcType == Types.DECIMAL
                        || INTEGERS.contains(column.jdbcType))
                && column.precision > 0
                && roundsTo(known, column.scale, stored);
    }

    private static boolean roundsTo(BigDecimal known, int scale, BigDecimal stored) {
        return Stream.of(RoundingMode.HALF_UP, RoundingMode.DOWN)
                .anyMatch(mode -> known.setScale(scale, mode).compareTo(stored) == 0);
    }

    private Column columnOf(Attribute attribute) {
        if (!(attribute.mapping() instanceof SelectableMapping column) || column.isFormula()) {
            return UNKNOWN;
        }
        String query = "select " + column.getSelectionExpression() + " from " + column.getContainingTableExpression()
                + " t where 1 = 0";
        return columns.computeIfAbsent(query, same -> {
            try {
                return reader.withSavepoint(connection -> describe(connection, query));
            } catch (JDBCException e) {
                return UNKNOWN;
            }
        });
    }

    private static Column describe(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet empty = statement.executeQuery(query)) {
            ResultSetMetaData column = empty.getMetaData();
            return new Column(
                    column.getColumnType(1), column.getColumnTypeName(1), column.getPrecision(1), column.getScale(1));
        }
    }
}
