package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spring.wiring.LockedPostProcessor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Applications on one store, each with a job of the same name. */
final class TwoApplicationsTest {
    private static final String BILLING = "spring.application.name=billing";
    private static final String SHIPPING = "spring.application.name=shipping";

    private final String address = "memory:" + UUID.randomUUID();
    private final Deque<AnnotationConfigApplicationContext> running = new ArrayDeque<>();

    @EnableScheduling
    static class Cleanup {
        @Scheduled(cron = "${cron:0 0 3 1 1 *}")
        @LockedJob("cleanup")
        public void run() {}
    }

    @SpringBootConfiguration
    static class Billing {}

    @SpringBootConfiguration
    static class Shipping {}

    private AnnotationConfigApplicationContext start(Class<?> main, String... properties) {
        LockerOptions patient =
                LockerOptions.defaults().withLease(Duration.ofHours(1)).withRequestTimeout(Duration.ofMinutes(10));
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        TestPropertyValues.of(properties).applyTo(context);
        context.registerBean(Locker.class, () -> Locker.open(address, patient));
        context.register(main, Cleanup.class, CurrentHolds.class, LockedPostProcessor.class);
        context.refresh();
        running.push(context);
        return context;
    }

    @AfterEach
    void close() {
        running.forEach(AnnotationConfigApplicationContext::close);
    }

    @Test
    void theSecondStartsOnlyWhenTheFirstHasEnded() {
        AnnotationConfigApplicationContext billing = start(Billing.class, BILLING);

        assertThatThrownBy(() -> start(Shipping.class, SHIPPING))
                .cause()
                .hasMessageContainingAll("Cleanup.run", "name=cleanup", "other=billing", "locker.application");
        billing.close();
        start(Shipping.class, SHIPPING);
    }

    @Test
    void applicationsWithoutNamesDifferInTheirMainClass() {
        start(Billing.class);

        assertThatThrownBy(() -> start(Shipping.class)).hasStackTraceContaining("other=" + Billing.class.getName());
    }

    @Test
    void aRollingDeployGoesOnWithAName() {
        start(Billing.class, BILLING);
        start(Shipping.class, BILLING);
    }

    @Test
    void aRollingDeployGoesOnWithoutANameAndMayAddOne() {
        start(Billing.class);
        start(Billing.class);
        start(Billing.class, BILLING);
    }

    @Test
    void theSameLockerApplicationSharesTheJob() {
        start(Billing.class, BILLING);
        start(Shipping.class, SHIPPING, "locker.application=billing");
    }

    @Test
    void aDisabledJobIsInNobodysWay() {
        start(Billing.class, BILLING, "cron=-");
        start(Shipping.class, SHIPPING);
        start(Billing.class, BILLING, "cron=-");
    }

    @Test
    void aStoppedContextGivesItsJobsUpUntilItStartsAgain() {
        AnnotationConfigApplicationContext billing = start(Billing.class, BILLING);
        Locker locker = billing.getBean(Locker.class);

        billing.stop();
        assertThat(locker.lock("cleanup~application").inspect().isFree()).isTrue();
        billing.start();
        assertThatThrownBy(() -> start(Shipping.class, SHIPPING)).hasStackTraceContaining("other=billing");
    }
}
