package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.base.InheritedMethods;
import io.locker.spring.boot.LockerAutoConfiguration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.RandomValuePropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.Scheduled;

/** Settings and declarations with which a method would run without the protection that it asks for. */
class UnprotectedSetUpTest {
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class))
            .withInitializer(context -> RandomValuePropertySource.addToEnvironment(context.getEnvironment()))
            .withPropertyValues("locker.at=memory:");

    private static void assertRefused(ApplicationContextRunner runner, String... parts) {
        runner.run(context -> assertThat(context).getFailure().hasMessageContainingAll(parts));
    }

    private static void assertStarts(ApplicationContextRunner runner) {
        runner.run(context -> assertThat(context).hasNotFailed());
    }

    static class InheritedJob extends InheritedMethods.Job {}

    static class InheritedMethod extends InheritedMethods.PackagePrivate {}

    static class InheritedOpenedMethod extends InheritedMethods.Opened {}

    @ParameterizedTest
    @ValueSource(classes = {InheritedJob.class, InheritedMethod.class})
    void aPackagePrivateMethodFromAnotherPackageStopsTheStart(Class<?> bean) {
        assertThatThrownBy(() -> new TestApplication(bean)).hasMessageContainingAll(".run", "protected or public");
    }

    @ParameterizedTest
    @ValueSource(classes = {InheritedMethods.PackagePrivate.class, InheritedOpenedMethod.class})
    void aPackagePrivateMethodThatTheProxyOverridesTakesItsLock(Class<? extends InheritedMethods.PackagePrivate> bean) {
        try (TestApplication started = new TestApplication(bean)) {
            assertThat(InheritedMethods.PackagePrivate.call(started.bean(bean), started.bean(CurrentHolds.class)))
                    .isEqualTo("clean-up");
        }
    }

    public static class Task implements Runnable {
        @Override
        public void run() {
            step();
        }

        @Locked("a")
        public void step() {}
    }

    @Test
    void aMethodThatAJdkProxyLacksStopsTheStart() {
        assertRefused(
                application.withBean(Runnable.class, () -> (Runnable) new ProxyFactory(new Task()).getProxy()),
                "Task.step",
                "interfaces");
    }

    public static class Jobs {
        @Scheduled(cron = "${cron:0 ${minute:${random.int[30]}} 3 * * *}")
        @LockedJob(value = "nightly", catchUp = "${catch-up:}")
        public void nightly() {}

        @Scheduled(fixedDelayString = "${delay:1h}", initialDelayString = "${random.int[30]}")
        @LockedJob(value = "poll", maxHold = "${max-hold:}")
        public void poll() {}
    }

    private ApplicationContextRunner withJobs(String properties) {
        return application.withBean(Jobs.class).withPropertyValues(properties.split(";"));
    }

    @ParameterizedTest
    @CsvSource({
        "other=1, nightly",
        "minute=${random.int(30)}, nightly",
        "cron=0 ${spread} 3 * * *;spread=${random.int[30]}, nightly",
        "minute=0;delay=1${random.int[9]}s, poll"
    })
    void aRandomScheduleStopsTheStart(String properties, String method) {
        assertRefused(withJobs(properties), "Jobs." + method, "holdAtLeast", "found=random.int");
    }

    @ParameterizedTest
    @ValueSource(strings = {"minute=7", "cron=0 0 3 * * *"})
    void aRandomInitialDelayOrUnusedDefaultIsAccepted(String properties) {
        assertStarts(withJobs(properties));
    }

    @ParameterizedTest
    @CsvSource({
        "locker.lease, locker.lease",
        "locker.waitTime, locker.wait-time",
        "locker.request-timeout, locker.request-timeout",
        "locker.startup-timeout, locker.startup-timeout",
        "locker.shutdown-timeout, locker.shutdown-timeout",
        "locker.options.lookAgain, locker.options.look-again",
        "max-hold, maxHold",
        "catch-up, catchUp"
    })
    void aSmallDurationWithoutAUnitStopsTheStart(String property, String setting) {
        assertRefused(withJobs("minute=0;" + property + "=120"), "write 120s or 120ms", "setting=" + setting);
    }

    @Test
    void zeroAndAThousandNeedNoUnit() {
        assertStarts(application.withPropertyValues("locker.wait-time=0", "locker.lease=1000"));
    }

    private ApplicationContextRunner usingDataSource(boolean aboveMemory) {
        return application.withInitializer(context -> {
            var sources = context.getEnvironment().getPropertySources();
            var profile = new MapPropertySource("profile", Map.of("locker.use", "data-source"));
            if (aboveMemory) {
                sources.addFirst(profile);
            } else {
                sources.addLast(profile);
            }
        });
    }

    @Test
    void memoryOverridesAConnectionOnlyFromAHigherSource() {
        assertStarts(usingDataSource(false));
        assertRefused(usingDataSource(true), "DataSource");
        assertRefused(application.withPropertyValues("locker.use=data-source"), "same source");
    }
}
