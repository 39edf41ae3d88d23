package io.locker.jdbc.mysql;

import io.locker.testsupport.SeveralWritersContract;
import io.locker.testsupport.server.MariaDbLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.util.List;

/** Two writable servers of MariaDB in one address. */
final class MariaDbSeveralWritersTest extends SeveralWritersContract {
    @Override
    protected ServerLaunchConfig kind() {
        return new MariaDbLaunchConfig();
    }

    @Override
    protected List<String> addresses() {
        return List.of(
                "jdbc:mariadb://HOSTS/NAME?user=root&createDatabaseIfNotExist=true",
                "mysql://root@HOSTS/mysql?store=portable&prefix=NAME");
    }
}
