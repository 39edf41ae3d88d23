package io.locker.jdbc.mysql;

import io.locker.testkit.server.MariaDbLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class MariaDbBatchTest extends BatchBehavior {
    MariaDbBatchTest() {
        super(new MariaDbLaunchConfig());
    }
}
