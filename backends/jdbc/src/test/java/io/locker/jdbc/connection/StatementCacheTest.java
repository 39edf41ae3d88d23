package io.locker.jdbc.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which statements a connection keeps. */
final class StatementCacheTest {
    @AutoClose
    private final Connection connection = DriverManager.getConnection("jdbc:h2:mem:");

    private final StatementCache cache = StatementCache.keeping(connection);

    StatementCacheTest() throws SQLException {}

    private PreparedStatement use(int number) throws SQLException {
        return cache.run("select " + number, statement -> statement);
    }

    @ParameterizedTest
    @CsvSource({"57014, false", "HYT00, false", "08006, false", "42S02, false", "23505, true"})
    void ofTheFailuresOnlyADuplicateKeyKeepsItsStatement(String state, boolean isKept) throws SQLException {
        PreparedStatement first = use(1);
        SQLException failure = new SQLException("The test fails the statement.", state);

        assertThatThrownBy(() -> cache.run("select 1", statement -> {
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(first.isClosed()).isEqualTo(!isKept);
        assertThat(use(1).equals(first)).isEqualTo(isKept);
    }

    @Test
    void aStatementForgetsItsParameters() throws SQLException {
        cache.run("select cast(? as int)", statement -> {
            statement.setInt(1, 7);
            return statement.execute();
        });

        assertThatThrownBy(() -> cache.run("select cast(? as int)", PreparedStatement::execute))
                .hasMessageContaining("not set");
    }

    @Test
    void rareStatementsAreClosedAndDoNotDisplaceAFrequentOne() throws SQLException {
        PreparedStatement frequent = use(0);
        List<PreparedStatement> rare = new ArrayList<>();
        for (int number = 1; number <= 40; number++) {
            rare.add(use(number));
            assertThat(use(0)).isSameAs(frequent);
        }

        for (int i = 0; i < rare.size(); i++) {
            assertThat(rare.get(i).isClosed()).isEqualTo(i < 9);
        }
    }
}
