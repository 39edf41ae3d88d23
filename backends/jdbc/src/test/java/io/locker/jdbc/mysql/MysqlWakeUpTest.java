package io.locker.jdbc.mysql;

import io.locker.testsupport.server.MysqlLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MysqlWakeUpTest extends WakeUpBehavior {
    MysqlWakeUpTest() {
        super(new MysqlLaunchConfig());
    }
}
