package io.locker.jdbc.mysql;

import io.locker.testsupport.server.MariaDbLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class MariaDbBatchTest extends BatchBehavior {
    MariaDbBatchTest() {
        super(new MariaDbLaunchConfig());
    }
}
