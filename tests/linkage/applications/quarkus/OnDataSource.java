package program;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.sql.Connection;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/** Locks in the application's database. */
@ApplicationScoped
public class OnDataSource implements Main.Style {
    private final JdbcDataSource source = new JdbcDataSource();

    @Produces
    @Singleton
    DataSource dataSource() {
        source.setURL("jdbc:h2:mem:locks;DB_CLOSE_DELAY=-1");
        return source;
    }

    @Override
    public void check() throws Exception {
        try (Connection connection = source.getConnection()) {
            Expect.equal(
                    true,
                    connection
                            .getMetaData()
                            .getTables(null, null, "LOCKER%", null)
                            .next());
        }
    }
}
