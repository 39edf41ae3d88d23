package io.locker.jdbc.mysql;

import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

/** The outage contract on MySQL. */
@Tag("slow")
final class MysqlOutageContractTest extends MysqlOutageBase {
    @Override
    protected ServerLaunchConfig server() {
        return new MysqlLaunchConfig();
    }
}
