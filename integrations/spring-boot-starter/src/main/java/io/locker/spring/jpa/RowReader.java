package io.locker.spring.jpa;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.JDBCException;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.StatelessSessionBuilder;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.exception.GenericJDBCException;
import org.hibernate.exception.SQLGrammarException;
import org.hibernate.jdbc.ReturningWork;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.hibernate.type.BasicType;
import org.hibernate.type.EntityType;
import org.jspecify.annotations.Nullable;

/**
 * Reads columns on the caller's connection, so that it sees the caller's transaction. A stateless session keeps the
 * caller's session from flushing, and a savepoint keeps a failed query from ruining the transaction.
 */
final class RowReader {
    /** Oracle accepts no longer list. */
    static final int BATCH_SIZE = 1000;

    final SessionImplementor session;
    final ColumnRounding rounding = new ColumnRounding(this);
    final EntityRules rules;

    private final Purpose purpose;

    enum Purpose {
        CHECK,
        /** Locks the rows, which on MySQL reads past the transaction's snapshot. */
        LOCKING_CHECK
    }

    RowReader(SessionImplementor session, EntityRules rules, Purpose purpose) {
        this.session = session;
        this.rules = rules;
        this.purpose = purpose;
    }

    /** Reads the rows of entities, with one query for each type. Warns of those that it cannot compare. */
    List<StoredRow> compare(List<LoadedEntity> entities) {
        Map<String, List<LoadedEntity>> byType = new TreeMap<>();
        for (LoadedEntity entity : entities) {
            if (entity.hasKnownState()) {
                byType.computeIfAbsent(entity.persister().getEntityName(), name -> new ArrayList<>())
                        .add(entity);
            } else {
                Doubt.UNCOMPARABLE.warn(rules, entity.describe() + " why=It is read-only, or its load is intercepted.");
            }
        }
        return byType.values().stream().flatMap(this::compareOneType).toList();
    }

    private Stream<StoredRow> compareOneType(List<LoadedEntity> entities) {
        LoadedEntity first = entities.get(0);
        List<Attribute> columns = first.columns()
                .filter(column -> !first.persister().isVersioned() || first.isVersion(column))
                .filter(column ->
                        !entities.stream().allMatch(each -> Attribute.isUnfetched(column.in(each.loadedValues()))))
                .toList();
        return selectColumns(entities, columns).stream().flatMap(rows -> {
            var byKey = rows.stream()
                    .collect(Collectors.groupingBy(row -> session.generateEntityKey(row[0], first.persister())));
            return entities.stream().flatMap(entity -> {
                // The database may spell an id differently, so only a single entity is certain to find its row.
                var found = entities.size() == 1
                        ? rows
                        : byKey.getOrDefault(entity.entry().getEntityKey(), List.of());
                if (found.isEmpty()) {
                    return entities.size() == 1 ? missingRow(entity) : compareOneType(List.of(entity));
                }
                // The id of an entity that maps a view may not be unique.
                return found.size() == 1 ? Stream.of(rowOf(entity, columns, found.get(0))) : Stream.empty();
            });
        });
    }

    private StoredRow rowOf(LoadedEntity entity, List<Attribute> columns, Object[] row) {
        Map<Attribute, @Nullable Object> differing = new HashMap<>();
        for (int at = 0; at < columns.size(); at++) {
            Attribute column = columns.get(at);
            Object known = entity.comparable(column, entity.loadedValues());
            Object stored = row[at + 1];
            if (!(entity.isVersion(column)
                    ? column.isSame(known, stored, session)
                    : rounding.isStoredAs(column, known, stored))) {
                differing.put(column, stored);
            }
        }
        return new StoredRow(entity, false, differing);
    }

    /** Hibernate's snapshot ignores restrictions, so it finds a row that the program has soft-deleted itself. */
    private Stream<StoredRow> missingRow(LoadedEntity entity) {
        Object[] stored = entity.persister().getDatabaseSnapshot(entity.entry().getId(), session);
        if (stored == null) {
            return Stream.of(new StoredRow(entity, true, Map.of()));
        }
        Map<Attribute, @Nullable Object> differing = new HashMap<>();
        entity.columns()
                .filter(column -> column.isUpdatable()
                        && entity.persister().getPropertyTypes()[column.property()] instanceof BasicType)
                .filter(column -> !rounding.isStoredAs(column, column.in(entity.loadedValues()), column.in(stored)))
                .forEach(column -> differing.put(column, column.in(stored)));
        WriterProof proof = new WriterProof(new StoredRow(entity, false, differing), this);
        boolean gone = differing.keySet().stream().anyMatch(proof::isIn);
        return Stream.of(new StoredRow(entity, gone, Map.of()));
    }

    /**
     * Selects the id and further columns for entities of one type. The result is absent if the database cannot be
     * asked, as for an entity without a table, or while the caller streams a result on MySQL.
     */
    Optional<List<Object[]>> select(List<LoadedEntity> entities, String columns, String joins) {
        String type = entities.get(0).persister().getEntityName();
        String query = "select id(e)" + columns + " from " + type + " e" + joins + " where id(e) in (:ids)";
        List<Object> ids =
                entities.stream().map(entity -> entity.entry().getId()).toList();
        ReturningWork<List<Object[]>> reading = connection -> read(connection, query, ids);
        boolean hasLob = entities.get(0).columns().anyMatch(Attribute::isLob);
        try {
            return Optional.of(withSavepoint(hasLob ? connection -> inTransaction(connection, reading) : reading));
        } catch (RuntimeException e) {
            if (mayHaveEndedTransaction(e)) {
                throw e;
            }
            Doubt.UNCOMPARABLE.warn(rules, "entity=" + type + " why=" + e);
            return Optional.empty();
        }
    }

    /** PostgreSQL reads no large object in auto-commit mode. */
    private static <T> T inTransaction(Connection connection, ReturningWork<T> queries) throws SQLException {
        if (!connection.getAutoCommit()) {
            return queries.execute(connection);
        }
        connection.setAutoCommit(false);
        try {
            return queries.execute(connection);
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    /** Recognizes a deadlock, a timeout or a broken connection, which JPA may have wrapped. */
    private static boolean mayHaveEndedTransaction(RuntimeException e) {
        Throwable failure = e.getCause() instanceof JDBCException ? e.getCause() : e;
        return failure instanceof JDBCException
                && !(failure instanceof SQLGrammarException || failure instanceof GenericJDBCException);
    }

    private Optional<List<Object[]>> selectColumns(List<LoadedEntity> entities, List<Attribute> attributes) {
        StringBuilder select = new StringBuilder();
        StringBuilder joins = new StringBuilder();
        for (int at = 0; at < attributes.size(); at++) {
            String path = attributes.get(at).path();
            if (!(attributes.get(at).type() instanceof EntityType reference)) {
                select.append(", " + path);
            } else if (isPlainForeignKey(reference)) {
                // Hibernate 6 can select a foreign key only as the argument of a function.
                select.append(", coalesce(fk(" + path + "), fk(" + path + "))");
            } else {
                select.append(", id(j" + at + ")");
                joins.append(" left join " + path + " j" + at);
            }
        }
        return select(entities, select.toString(), joins.toString());
    }

    private boolean isPlainForeignKey(EntityType reference) {
        return !reference.isOneToOne()
                && reference.isReferenceToPrimaryKey()
                && !session.getFactory()
                        .getMappingMetamodel()
                        .getEntityDescriptor(reference.getAssociatedEntityName())
                        .getIdentifierType()
                        .isComponentType();
    }

    private List<Object[]> read(Connection connection, String query, List<Object> ids) {
        List<Object[]> rows = new ArrayList<>();
        try (StatelessSession queries = open(connection)) {
            for (int from = 0; from < ids.size(); from += BATCH_SIZE) {
                rows.addAll(queries.createSelectionQuery(query, Object[].class)
                        .setParameterList("ids", ids.subList(from, Math.min(ids.size(), from + BATCH_SIZE)))
                        .getResultList());
            }
        }
        return rows;
    }

    private StatelessSession open(Connection connection) {
        SessionFactory factory = session.getFactory();
        StatelessSessionBuilder builder = factory.withStatelessOptions()
                .connection(connection)
                .tenantIdentifier(session.getTenantIdentifierValue());
        if (purpose == Purpose.LOCKING_CHECK) {
            // Hibernate's lock modes apply only to queries that select entities.
            StatementInspector inspector = session.getJdbcSessionContext().getStatementInspector();
            StatementInspector locking = sql -> Optional.ofNullable(inspector == null ? null : inspector.inspect(sql))
                            .orElse(sql)
                    + " for update";
            builder = builder.statementInspector(locking);
        }
        return builder.openStatelessSession();
    }

    <T> T withSavepoint(ReturningWork<T> queries) {
        return session.doReturningWork(connection -> {
            Savepoint savepoint = savepoint(connection);
            if (savepoint == null) {
                return queries.execute(connection);
            }
            try {
                return queries.execute(connection);
            } catch (RuntimeException | SQLException e) {
                rollBack(connection, savepoint, e);
                throw e;
            } finally {
                release(connection, savepoint);
            }
        });
    }

    private static @Nullable Savepoint savepoint(Connection connection) {
        try {
            return connection.getAutoCommit() ? null : connection.setSavepoint();
        } catch (SQLException unsupported) {
            return null; // as in a distributed transaction
        }
    }

    private static void rollBack(Connection connection, Savepoint savepoint, Exception cause) {
        try {
            connection.rollback(savepoint);
        } catch (SQLException transactionHasEnded) {
            cause.addSuppressed(transactionHasEnded);
        }
    }

    private static void release(Connection connection, Savepoint savepoint) {
        try {
            connection.releaseSavepoint(savepoint);
        } catch (SQLException unsupported) {
            // The savepoint ends with the transaction.
        }
    }
}
