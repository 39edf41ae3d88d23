package io.locker.jdbc.mysql;

import io.locker.jdbc.connection.Connections;
import io.locker.testkit.Await;
import io.locker.testsupport.outage.BlockedWrites;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.PasswordLogin;
import io.locker.testsupport.outage.StuckLock;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.TestServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;

/** The outage contract on either server, with connections counted as the server sees them. */
abstract class MysqlOutageBase extends OutageContract {

    /** Takes the global read lock, as a dump or a snapshot does. */
    @Override
    protected BlockedWrites blockWrites(TestServer server, FaultProxy proxy) {
        try {
            Connection blocker = MysqlTestSchema.withoutDatabase(server).connect();
            try (Statement statement = blocker.createStatement()) {
                statement.execute("flush tables with read lock");
            }
            return () -> Connections.closeQuietly(blocker);
        } catch (SQLException e) {
            throw new IllegalStateException("The tables could not be locked.", e);
        }
    }

    /** The test's own connections have no current database. */
    @Override
    protected int openConnections(TestServer server, FaultProxy proxy) {
        return MysqlTestSchema.withoutDatabase(server)
                .run("select id from information_schema.processlist where db is not null")
                .size();
    }

    /** Four for requests, one for heartbeats, and two that end abandoned ones. */
    @Override
    protected int connectionLimit() {
        return 7;
    }

    @Override
    protected Optional<PasswordLogin> passwordLogin(TestServer server) {
        MysqlTestSchema schema = MysqlTestSchema.empty(server);
        schema.run("create user rotated identified by 'secret'", "grant all on " + schema.database() + ".* to rotated");
        return Optional.of(new PasswordLogin(schema.address("rotated"), server.port(), "secret"));
    }

    /** The client checks a connection after an idle second, which is also the shortest usual timeout of a server. */
    @Override
    protected void closeIdleConnections(TestServer server, FaultProxy proxy) {
        proxy.cut();
        Await.letPass(Duration.ofSeconds(1));
    }

    @Override
    protected Optional<StuckLock.Fault> stuckLock(TestServer server) {
        return Optional.of(name -> StuckLock.inTransaction(
                MysqlTestSchema.withoutDatabase(server).connect(),
                "select 1 from mysql.locker_lock where name = '" + name + "' for update"));
    }
}
