package io.locker.jdbc.mysql;

import io.locker.testsupport.progress.NetworkProgressContract;
import io.locker.testsupport.server.MysqlLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MysqlProgressTest extends NetworkProgressContract {
    @Override
    protected ServerLaunchConfig server() {
        return new MysqlLaunchConfig();
    }
}
