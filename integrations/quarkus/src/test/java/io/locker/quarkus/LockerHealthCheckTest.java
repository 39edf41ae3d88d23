package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LockerHealthCheckTest {

    private static String report(HealthCheck check) {
        HealthCheckResponse response = check.call();
        return response.getStatus() + " " + response.getData().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"false, UP", "true, DOWN"})
    void anOutageEndsReadinessOnlyOnRequest(boolean required, String status) {
        try (TestLocker test = new TestLocker()) {
            HealthCheck check = new LockerHealthCheck(
                    test::locker, LockerFactoryTest.settings("required-for-readiness=" + required));
            Await.until("the backend responds", () -> report(check).equals("UP {backend=available}"));

            test.refuseRequests();

            Await.until("the outage shows", () -> report(check).equals(status + " {backend=unavailable}"));
        }
    }

    @Test
    void aHangingBackendGetsOneRequestAndBlocksNoCheck() {
        CompletableFuture<Locker> hanging = new CompletableFuture<>();
        AtomicInteger requests = new AtomicInteger();
        HealthCheck check = new LockerHealthCheck(
                () -> {
                    requests.incrementAndGet();
                    return hanging.join();
                },
                LockerFactoryTest.settings(""));

        assertThat(report(check)).isEqualTo("UP {backend=unknown}");
        assertThat(report(check)).isEqualTo("UP {backend=unknown}");

        assertThat(requests).hasValueLessThan(2);
        try (TestLocker test = new TestLocker()) {
            hanging.complete(test.locker());
            Await.until("the backend responds", () -> report(check).equals("UP {backend=available}"));
        }
    }

    @Test
    void aFailingLeaderShowsButLeavesTheInstanceReady() {
        try (TestLocker test = new TestLocker()) {
            HealthCheck check = new LockerHealthCheck(test::locker, LockerFactoryTest.settings(""));
            test.locker().election("feed").join("one");
            test.locker().election("outbox").join("one", lead -> {
                throw new IllegalStateException("planted");
            });

            Await.until(
                    "both elections show",
                    () -> report(check)
                            .equals("UP {backend=available, election outbox=failing, election feed=leading}"));
        }
    }
}
