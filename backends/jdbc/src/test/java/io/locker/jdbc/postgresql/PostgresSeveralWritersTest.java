package io.locker.jdbc.postgresql;

import io.locker.testsupport.SeveralWritersContract;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.util.List;

/** Two primaries of PostgreSQL in one address. */
final class PostgresSeveralWritersTest extends SeveralWritersContract {
    @Override
    protected ServerLaunchConfig kind() {
        return PostgresLaunchConfig.PLAIN;
    }

    @Override
    protected List<String> addresses() {
        return List.of(
                "postgresql://postgres@HOSTS/postgres?schema=NAME",
                "postgresql://postgres@HOSTS/postgres?store=portable&schema=NAME_portable");
    }
}
