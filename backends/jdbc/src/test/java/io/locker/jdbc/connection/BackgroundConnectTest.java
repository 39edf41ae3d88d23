package io.locker.jdbc.connection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

final class BackgroundConnectTest {
    private final RuntimeException unchecked = new IllegalStateException("planted");
    private final long deadline = System.nanoTime() + Await.SOON.toNanos();

    private Connection fail() {
        throw unchecked;
    }

    @Test
    void aBugOfTheBackendIsNotReportedAsAnOutage() {
        assertThatThrownBy(() -> BackgroundConnect.before(deadline, this::fail, late -> {}))
                .isSameAs(unchecked);
    }

    @Test
    void anUncheckedFailureOfTheDataSourceIsAnOutage() {
        assertThatThrownBy(() -> BackgroundConnect.before(deadline, () -> Connections.obtain(this::fail), late -> {}))
                .isInstanceOf(SQLException.class)
                .hasCause(unchecked);
    }
}
