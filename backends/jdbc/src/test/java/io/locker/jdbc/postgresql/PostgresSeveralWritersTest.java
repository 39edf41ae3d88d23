package io.locker.jdbc.postgresql;

import io.locker.testsupport.SeveralWritersContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.util.List;

/** Two primaries of PostgreSQL in one address. */
final class PostgresSeveralWritersTest extends SeveralWritersContract {
    @Override
    protected ServerLaunchConfig kind() {
        return PostgresLaunchConfig.PLAIN;
    }

    /** The tests' servers share a system identifier, so only a promotion tells their revisions apart. */
    @Override
    protected TestServer startSuccessor(TestServer formerPrimary) {
        TestServer standby = TestServers.own(PostgresLaunchConfig.PLAIN.standbyOf(formerPrimary));
        PostgresTestSchema.at(standby.url()).run("select pg_promote()");
        return standby;
    }

    @Override
    protected List<String> addresses() {
        return List.of(
                "postgresql://postgres@HOSTS/postgres?schema=NAME",
                "postgresql://postgres@HOSTS/postgres?store=portable&schema=NAME_portable");
    }
}
