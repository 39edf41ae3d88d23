package io.locker.jdbc.postgresql;

import io.locker.testkit.Await;
import io.locker.testsupport.outage.OutageContract;
import io.locker.testsupport.outage.StuckLock;
import io.locker.testsupport.server.FaultProxy;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import java.time.Duration;
import java.util.Optional;

/** The outage contract on PostgreSQL, with connections counted as the server sees them. */
abstract class PostgresOutageBase extends OutageContract {
    /** Four for requests, one for heartbeats, one to listen, and two that end abandoned ones. */
    static final int CONNECTION_LIMIT = 8;

    @Override
    protected ServerLaunchConfig server() {
        return PostgresLaunchConfig.PLAIN;
    }

    @Override
    protected int openConnections(TestServer server, FaultProxy proxy) {
        return PostgresTestSchema.on(server)
                .queryColumn("select pid from pg_stat_activity where application_name = 'locker'")
                .size();
    }

    @Override
    protected int connectionLimit() {
        return CONNECTION_LIMIT;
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
                PostgresTestSchema.connect(server.url()),
                "select 1 from locker.locker_lock where name = '" + name + "' for update"));
    }
}
