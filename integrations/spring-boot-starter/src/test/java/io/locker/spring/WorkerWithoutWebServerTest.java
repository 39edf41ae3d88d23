package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spring.WhileLeaderLifecycleTest.Poller;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.boot.Banner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** An application whose only task is a {@link WhileLeader} method. */
@Isolated
class WorkerWithoutWebServerTest {

    @Import(TestLockerConfiguration.class)
    @ImportAutoConfiguration(LockerAutoConfiguration.class)
    static class Worker {}

    private static SpringApplicationBuilder application(Class<?>... beans) {
        return new SpringApplicationBuilder(Worker.class)
                .sources(beans)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties("management.health.locker.enabled=false");
    }

    private static Set<Thread> threadsThatKeepTheJvm() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.isDaemon() && thread.getName().startsWith("locker"))
                .collect(Collectors.toSet());
    }

    @Test
    void aLeaderMethodKeepsTheJvmUntilTheContextIsClosed() {
        Set<Thread> earlier = threadsThatKeepTheJvm();
        try (ConfigurableApplicationContext _ = application(Poller.class).run()) {
            assertThat(threadsThatKeepTheJvm()).anyMatch(thread -> !earlier.contains(thread));
        }
        Await.until("the JVM may end", () -> earlier.containsAll(threadsThatKeepTheJvm()));
    }

    @Test
    void anApplicationWithoutSuchAMethodMayEnd() {
        Set<Thread> earlier = threadsThatKeepTheJvm();
        try (ConfigurableApplicationContext _ = application().run()) {
            assertThat(earlier).containsAll(threadsThatKeepTheJvm());
        }
    }

    @Test
    @Tag("ci")
    void aRunnerThatKeepsItFromJoiningIsReported() {
        CommandLineRunner untilReported = _ -> {
            try (WholeLog log = new WholeLog()) {
                Await.until(
                        "the warning",
                        () -> !log.containing("only after its runners").isEmpty());
            }
        };
        try (ConfigurableApplicationContext context = application(Poller.class)
                .initializers(starting -> starting.getBeanFactory().registerSingleton("runner", untilReported))
                .run()) {
            context.getBean(Poller.class).awaitSteps("called");
        }
    }
}
