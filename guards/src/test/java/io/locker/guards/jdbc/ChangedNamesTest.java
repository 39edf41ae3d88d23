package io.locker.guards.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** MariaDB and MySQL may return the name of a row in another form than the one in which the guard has sent it. */
@Tag("ci")
final class ChangedNamesTest extends JdbcGuardTestBase {
    private static final String ORDER = "注文/7";

    ChangedNamesTest() {
        super(TestDatabase.MARIADB);
    }

    private Connection beginWithLatin1Results() throws SQLException {
        Connection connection = begin();
        // Unlike Connector/J, this driver insists on UTF-8 if the server reports the change.
        Statements.of(connection).execute("set session_track_system_variables = ''");
        Statements.of(connection).execute("set character_set_results = latin1");
        return connection;
    }

    @Test
    void aNameOutsideTheCharacterSetOfResultsIsChecked() throws SQLException {
        try (Connection connection = beginWithLatin1Results()) {
            guard.check(connection, new Offer(ORDER, FIVE));
            guard.checkWithSnapshot(connection, List.of(new Offer("a", SIX), new Offer(ORDER, SIX)));

            assertThatThrownBy(() -> guard.check(connection, new Offer(ORDER, FIVE)))
                    .isInstanceOf(StaleTokenException.class);
        }
    }

    @Test
    void aChangedNameIsNotTakenForAnotherOfItsBatch() throws SQLException {
        write("??/7", SEVEN);
        try (Connection connection = beginWithLatin1Results()) {
            List<Offer> offers = List.of(new Offer("??/7", SIX), new Offer(ORDER, SIX));

            assertThatThrownBy(() -> guard.checkWithSnapshot(connection, offers))
                    .isInstanceOf(StaleTokenException.class)
                    .hasMessageContaining("resource=??/7");
        }
    }

    @Test
    void namesThatTheCollationEquatesShareARow() throws SQLException {
        TestDatabase.execute(
                connections, "alter table locker_guard modify resource varchar(255) collate utf8mb4_general_ci");
        write("Ann", FIVE);

        write("ann", SIX);
        try (Connection connection = begin()) {
            guard.checkWithSnapshot(connection, List.of(new Offer("ANN", SEVEN), new Offer("Bob", SEVEN)));
            connection.commit();
        }

        assertRefused("ann", SIX, SEVEN);
    }
}
