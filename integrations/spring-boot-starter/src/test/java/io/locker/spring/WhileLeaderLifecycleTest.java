package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.CandidateStatus;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnded;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.spring.boot.LocksEndpoint;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/** When a Spring application joins and leaves its elections, and what it shows of them. */
class WhileLeaderLifecycleTest {
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withUserConfiguration(TestLockerConfiguration.class)
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class));

    static class Poller {
        final List<String> steps = new CopyOnWriteArrayList<>();

        @WhileLeader("outbox")
        void poll() throws InterruptedException {
            steps.add("called");
            new CountDownLatch(1).await();
        }

        @EventListener
        void ended(LeadershipEnded event) {
            steps.add(event.end().reason().name());
        }

        void awaitSteps(String... expected) {
            Await.until("the steps are " + List.of(expected), () -> steps.equals(List.of(expected)));
        }
    }

    static class Failing {
        @WhileLeader("outbox")
        void poll(Leadership lead) {
            throw new IllegalStateException("planted");
        }
    }

    @Import({TestLockerConfiguration.class, Poller.class})
    @ImportAutoConfiguration(LockerAutoConfiguration.class)
    static class WithRunner implements ApplicationRunner {
        final List<List<CandidateStatus>> seen = new CopyOnWriteArrayList<>();
        private final Locker locker;

        WithRunner(Locker locker) {
            this.locker = locker;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            seen.add(locker.candidates());
        }
    }

    static class Sleeper {
        final CountDownLatch asleep = new CountDownLatch(1);

        @WhileLeader("outbox")
        void poll() throws InterruptedException {
            asleep.countDown();
            Thread.sleep(Duration.ofDays(1));
        }
    }

    @Test
    void aTestClosesItsContextWhileTheLeaderSleeps() {
        runner.withBean(Sleeper.class)
                .withPropertyValues("locker.shutdown-timeout=1d")
                .run(context -> {
                    context.getBean(Sleeper.class).asleep.await();
                    Await.get(CompletableFuture.runAsync(context::close, Thread.ofPlatform()::start));
                });
    }

    @Test
    void evenALazyApplicationJoinsButOnlyAfterItsRunners() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(WithRunner.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .lazyInitialization(true)
                .properties("management.health.locker.enabled=false")
                .run()) {
            assertThat(context.getBean(WithRunner.class).seen).containsExactly(List.of());
            context.getBean(Poller.class).awaitSteps("called");
        }
    }

    @Test
    void aStoppedContextDoesNotLead() {
        runner.withBean(Poller.class).run(context -> {
            Poller poller = context.getBean(Poller.class);
            poller.awaitSteps("called");

            context.stop();
            assertThat(poller.steps).containsExactly("called", "LEFT");

            context.start();
            poller.awaitSteps("called", "LEFT", "called");
        });
    }

    @Test
    void aTestCanTakeAndGiveTheLead() {
        runner.withBean(Poller.class).run(context -> {
            Poller poller = context.getBean(Poller.class);
            TestLocker locks = context.getBean(TestLocker.class);
            poller.awaitSteps("called");

            locks.takeLead("outbox");
            poller.awaitSteps("called", "LOST");

            locks.giveLead("outbox");
            poller.awaitSteps("called", "LOST", "called");
        });
    }

    @Test
    void healthTheEndpointAndTheMetersShowAFailingLeader() {
        runner.withBean(Failing.class)
                .withBean(SimpleMeterRegistry.class)
                .withPropertyValues("management.endpoints.web.exposure.include=locks")
                .run(context -> {
                    MeterRegistry meters = context.getBean(MeterRegistry.class);
                    Await.until(
                            "a failure is counted",
                            () -> meters.find("locker.election.failed.leads").counters().stream()
                                    .anyMatch(counter -> counter.count() > 0));

                    ReportedHealth health = ReportedHealth.of(context);
                    assertThat(health.status()).isEqualTo("UP");
                    LocksEndpoint endpoint = context.getBean(LocksEndpoint.class);
                    assertThat(List.of(health.details(), endpoint.locks("", "")))
                            .allSatisfy(fields -> assertThat(String.valueOf(fields.get("candidates")))
                                    .contains("election=outbox", "failing=true", "IllegalStateException: planted"));
                    assertThat(endpoint.locks("other/", "")).doesNotContainKey("candidates");
                });
    }
}
