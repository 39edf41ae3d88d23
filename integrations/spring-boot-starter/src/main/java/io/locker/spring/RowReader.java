package io.locker.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.hibernate.JDBCException;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.StatelessSessionBuilder;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.exception.GenericJDBCException;
import org.hibernate.exception.SQLGrammarException;
import org.hibernate.jdbc.ReturningWork;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.hibernate.type.EntityType;
import org.jspecify.annotations.Nullable;

/**
 * Reads columns on the caller's connection, so that it sees the caller's transaction. A stateless session keeps the
 * caller's session from flushing, and a savepoint keeps a failed query from ruining the transaction.
 *
 * @param forUpdate whether to lock the rows, which on MySQL reads past the transaction's snapshot
 */
record RowReader(SessionImplementor session, boolean forUpdate) {
    /** Oracle accepts no longer list. */
    static final int BATCH_SIZE = 1000;

    private static final Logger LOG = System.getLogger(Locked.class.getName());
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    /** The rows that a query found for each entity. */
    record Rows(Map<Object, List<Object[]>> byKey) {
        List<Object[]> of(LoadedEntity entity) {
            return byKey.getOrDefault(entity.entry().getEntityKey(), List.of());
        }
    }

    /**
     * Selects attributes of entities of one type. The result is empty if the database cannot be asked, as for an entity
     * without a table, or while the caller streams a result on MySQL.
     */
    Optional<Rows> read(List<LoadedEntity> entities, List<Attribute> attributes, String join, String order) {
        EntityPersister persister = entities.get(0).persister();
        String query = query(persister, attributes, join) + " where id(e) in (:ids)" + order;
        try {
            return Optional.of(withSavepoint(connection -> read(connection, query, entities)));
        } catch (RuntimeException e) {
            if (mayHaveEndedTransaction(e)) {
                throw e;
            }
            if (WARNED.add(persister.getEntityName())) {
                LOG.log(
                        Level.WARNING,
                        "@Locked cannot compare an entity with the database, so the method may see an old state. Load"
                                + " the entity inside the method. entity="
                                + persister.getEntityName() + " why=" + e);
            }
            return Optional.empty();
        }
    }

    /** Recognizes a deadlock, a timeout or a broken connection, which JPA may have wrapped. */
    private static boolean mayHaveEndedTransaction(RuntimeException e) {
        Throwable failure = e.getCause() instanceof JDBCException ? e.getCause() : e;
        return failure instanceof JDBCException
                && !(failure instanceof SQLGrammarException || failure instanceof GenericJDBCException);
    }

    private String query(EntityPersister persister, List<Attribute> attributes, String join) {
        StringBuilder select = new StringBuilder("select id(e)");
        StringBuilder from = new StringBuilder(" from " + persister.getEntityName() + " e" + join);
        for (int at = 0; at < attributes.size(); at++) {
            String path = attributes.get(at).path();
            if (!(attributes.get(at).type() instanceof EntityType reference)) {
                select.append(", " + path);
            } else if (!path.contains(".")) {
                select.append(", id(" + path + ")");
            } else if (isPlainForeignKey(reference)) {
                // Hibernate 6 can select a foreign key only as the argument of a function.
                select.append(", coalesce(fk(" + path + "), fk(" + path + "))");
            } else {
                select.append(", id(j" + at + ")");
                from.append(" left join " + path + " j" + at);
            }
        }
        return select.append(from).toString();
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

    private Rows read(Connection connection, String query, List<LoadedEntity> entities) {
        Map<Object, List<Object[]>> rows = new HashMap<>();
        LoadedEntity first = entities.get(0);
        try (StatelessSession queries = open(connection)) {
            for (int from = 0; from < entities.size(); from += BATCH_SIZE) {
                List<Object> ids = entities.subList(from, Math.min(entities.size(), from + BATCH_SIZE)).stream()
                        .map(entity -> entity.entry().getId())
                        .toList();
                for (Object[] row : queries.createSelectionQuery(query, Object[].class)
                        .setParameterList("ids", ids)
                        .getResultList()) {
                    // The database may spell an id differently, so only a single entity is certain to find its row.
                    Object key = entities.size() == 1
                            ? first.entry().getEntityKey()
                            : session.generateEntityKey(row[0], first.persister());
                    rows.computeIfAbsent(key, same -> new ArrayList<>()).add(Arrays.copyOfRange(row, 1, row.length));
                }
            }
        }
        return new Rows(rows);
    }

    private StatelessSession open(Connection connection) {
        SessionFactory factory = session.getFactory();
        StatelessSessionBuilder builder = factory.withStatelessOptions()
                .connection(connection)
                .tenantIdentifier(session.getTenantIdentifierValue());
        if (forUpdate) {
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
