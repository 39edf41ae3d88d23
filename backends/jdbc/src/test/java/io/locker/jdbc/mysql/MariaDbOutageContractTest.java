package io.locker.jdbc.mysql;

import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

/** The outage contract on MariaDB. */
@Tag("ci")
final class MariaDbOutageContractTest extends MysqlOutageBase {
    @Override
    protected ServerLaunchConfig server() {
        return new MariaDbLaunchConfig();
    }
}
