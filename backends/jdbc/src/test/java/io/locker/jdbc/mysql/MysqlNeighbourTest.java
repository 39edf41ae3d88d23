package io.locker.jdbc.mysql;

import io.locker.testsupport.server.MysqlLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MysqlNeighbourTest extends NeighbourBehavior {
    MysqlNeighbourTest() {
        super(new MysqlLaunchConfig());
    }
}
