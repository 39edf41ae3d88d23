package io.locker.jdbc.mysql;

import io.locker.testsupport.server.MariaDbLaunchConfig;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class MariaDbWakeUpTest extends WakeUpBehavior {
    MariaDbWakeUpTest() {
        super(new MariaDbLaunchConfig());
    }
}
