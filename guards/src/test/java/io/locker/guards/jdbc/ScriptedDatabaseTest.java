package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.FencingToken;
import io.locker.guards.Offer;
import io.locker.internal.sql.SqlFailure;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the guard treats the responses of databases that no test can start. No SQL is run. */
final class ScriptedDatabaseTest {
    private static final String SQL_SERVER = "Microsoft SQL Server";
    private static final Offer OFFER = new Offer("orders", new FencingToken(5));

    private final JdbcGuard guard = new JdbcGuard();
    private final List<Object> parameters = new ArrayList<>();
    private final Queue<Object> responses = new ArrayDeque<>();
    private int isolation;

    private interface Methods {
        Object call(String name, Object[] arguments) throws SQLException;
    }

    private static <T> T fake(Class<T> type, Methods methods) {
        return type.cast(Proxy.newProxyInstance(
                ScriptedDatabaseTest.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> methods.call(method.getName(), arguments)));
    }

    /** Each statement gets the next response: a count, a list of rows with one column, or an exception. */
    private Connection connection(String product, Object... script) {
        responses.clear();
        responses.addAll(List.of(script));
        PreparedStatement statement = fake(PreparedStatement.class, (name, arguments) -> switch (name) {
            case "execute", "executeUpdate", "executeQuery" -> respond(responses.remove());
            case "setNString" -> parameters.add("N" + arguments[1]);
            case "setObject", "setString" -> parameters.add(arguments[1]);
            default -> false;
        });
        return fake(Connection.class, (name, arguments) -> switch (name) {
            case "getMetaData" -> fake(DatabaseMetaData.class, (getter, none) -> product);
            case "getTransactionIsolation" -> isolation;
            case "createStatement", "prepareStatement" -> statement;
            default -> false;
        });
    }

    private static Object respond(Object response) throws SQLException {
        if (response instanceof SQLException failure) {
            throw failure;
        }
        if (response instanceof List<?> list) {
            Iterator<?> rows = list.iterator();
            return fake(
                    ResultSet.class,
                    (name, arguments) -> name.startsWith("get") ? rows.next().toString() : rows.hasNext());
        }
        return response;
    }

    @ParameterizedTest
    @CsvSource({SQL_SERVER + ", S0002, 3960", SQL_SERVER + ", 42000, 3960", "Oracle, 72000, 8177"})
    void aSnapshotConflictIsASerializationFailure(String product, String state, int code) {
        SQLException conflict = new SQLException("", state, code);

        assertThatThrownBy(() -> guard.check(connection(product, conflict), OFFER))
                .hasFieldOrPropertyWithValue("SQLState", "40001");
        assertThatThrownBy(() -> guard.checkWithSnapshot(connection(product, conflict), List.of(OFFER)))
                .isInstanceOf(StaleSnapshotException.class);
    }

    @ParameterizedTest
    @CsvSource({"23000, 2627", "42000, 2627", "42000, 2601"})
    void aCheckContinuesAfterADuplicateKeyUnlessItWasRolledBack(String state, int code) throws SQLException {
        SQLException duplicate = new SQLException("", state, code);
        guard.check(connection(SQL_SERVER, 0, List.of(), duplicate, List.of(1L), 1), OFFER);

        assertThatThrownBy(() -> guard.check(connection(SQL_SERVER, 0, List.of(), duplicate, List.of(0L), 1), OFFER))
                .hasFieldOrPropertyWithValue("SQLState", "40001");
    }

    @ParameterizedTest
    @CsvSource({"S0001, 2714", "42S01, 2714"})
    void sqlServersTableMayAppearAfterTheLookForIt(String state, int code) throws SQLException {
        guard.createTable(connection(SQL_SERVER, new SQLException("", state, code), false));

        assertThat(responses).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"40001, 1205", "23000, 2627"})
    void aCreationDoesNotHideThatItsTransactionMayBeRolledBack(String state, int code) {
        SQLException failure = new SQLException("", state, code);

        assertThatThrownBy(() -> guard.createTable(connection(SQL_SERVER, false, failure, false)))
                .isSameAs(failure);
    }

    @ParameterizedTest
    @CsvSource({"2, false", "4096, true"})
    void aDuplicateThatNoReadShowsIsNewerThanTheSnapshot(int level, boolean isStale) {
        isolation = level;
        List<Object> attempt = List.of(0, List.of(), new SQLException("", "23000", 2627), List.of(1L));
        Object[] script =
                Collections.nCopies(10, attempt).stream().flatMap(List::stream).toArray();

        assertThatThrownBy(() -> guard.checkWithSnapshot(connection(SQL_SERVER, script), List.of(OFFER)))
                .hasFieldOrPropertyWithValue("SQLState", "40001")
                .matches(e -> (e instanceof StaleSnapshotException) == isStale);
    }

    @Test
    void aCleanUpRaisesTheMinimumTokenEvenWithoutRowCounts() throws SQLException {
        Connection connection = connection(SQL_SERVER, List.of(7L), List.of(0L), -1, -1, List.of("orders"), -1);

        assertThat(new CleanUp(use -> use.accept(Statements.of(connection)), JdbcGuard.TABLE, 60).run())
                .isOne();

        assertThat(parameters).containsSequence(7L, "N floor", 7L).endsWith("Norders", 60L, 7L);
    }

    @ParameterizedTest
    @CsvSource({SQL_SERVER, "Oracle", "DB2/LINUXX8664"})
    void manyTokensAreCheckedSinglyWhereABatchMayMiscount(String product) {
        List<Offer> offers =
                List.of(new Offer("a", OFFER.token()), new Offer("b", OFFER.token()), new Offer("c", OFFER.token()));

        assertThatThrownBy(() -> guard.checkWithSnapshot(connection(product, 1, 1, 0, List.of(6L)), offers))
                .hasMessageContainingAll("resource=c", "seen=6");
    }

    @Test
    void connectorJsLockTimeoutIsTheGuardsTimeout() {
        SQLException timeout = new SQLException("Lock wait timeout exceeded", "40001", 1205);

        assertThatThrownBy(() -> guard.check(connection("MySQL", false, timeout, List.of(), false), OFFER))
                .isInstanceOf(GuardTimeoutException.class);
        assertThat(responses).as("the session's timeout is restored").isEmpty();
    }

    @Test
    void sqlServersKeysAreClusteredAndFitInto900Bytes() throws SQLException {
        assertThat(new JdbcMergeGuard().script(connection(SQL_SERVER)))
                .contains("resource nvarchar(384)", "client nvarchar(64)")
                .doesNotContain("nonclustered");
    }

    @Test
    void errorsWithAVendorsOwnStateAreRecognized() {
        assertThat(SqlFailure.isConflict(new SQLException("", "57033", -913))).isTrue();
        assertThat(SqlFailure.isTimeout(new SQLException("", "S0045", 1222))).isTrue();
        assertThat(SqlFailure.isConflict(new SQLException("", "42000", 1205))).isTrue();
        assertThat(SqlFailure.isTimeout(new SQLException("", "42000", 1222))).isTrue();
        assertThat(SqlFailure.isExistingTable(new SQLException("", "S0001", 2714)))
                .isTrue();
    }

    @Test
    void sqlServerGetsNamesInUnicode() throws SQLException {
        guard.check(connection(SQL_SERVER, 1), OFFER);
        new OutcomesTable(connection(SQL_SERVER, 1), "outcomes").forget(" and resource = ?", 0, "carts");

        assertThat(parameters).containsExactly(5L, "Norders", 5L, "Ncarts");
    }

    @Test
    void aNotNullViolationIsNotMistakenForADuplicateKey() {
        SQLException notNull = new SQLException("", "23000", 515);

        assertThatThrownBy(() -> guard.check(connection(SQL_SERVER, 0, List.of(), notNull), OFFER))
                .isSameAs(notNull);
    }

    @Test
    void tidbIsRefusedByName() {
        DatabaseMetaData about = fake(
                DatabaseMetaData.class, (getter, none) -> getter.endsWith("Name") ? "MySQL" : "8.0.11-TiDB-v7.2.0");
        Connection tidb = fake(Connection.class, (name, arguments) -> name.equals("getMetaData") ? about : false);

        assertThatThrownBy(() -> guard.check(tidb, OFFER)).hasMessageContaining("does not support TiDB");
    }
}
