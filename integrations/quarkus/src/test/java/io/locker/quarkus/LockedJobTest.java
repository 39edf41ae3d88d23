package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
import io.locker.api.LockName;
import io.locker.test.TestLocker;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Trigger;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transactional;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two instances share a job. */
class LockedJobTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @AutoClose
    private final TestLocker locks = new TestLocker();

    private final Calls first = new Calls(Jobs.class, locks.locker(), Map.of());
    private final Calls second = new Calls(Jobs.class, locks.locker(), Map.of());
    private final AtomicInteger runs = new AtomicInteger();

    /** The scheduler expects a configuration to exist, as it does in an application. */
    @BeforeAll
    static void createConfiguration() {
        ConfigProvider.getConfig();
    }

    interface Reports {
        void sendAll();
    }

    record Jobs(Reports reports) {
        // region quarkus-job
        @Scheduled(cron = "0 0 3 * * ?")
        @LockedJob("nightly-report")
        void report(ScheduledExecution execution) {
            reports.sendAll();
        }
        // endregion

        @Scheduled(cron = "0 0 * * * ?")
        @LockedJob("hourly")
        void hourly(ScheduledExecution execution) {}

        @Scheduled(every = "1h")
        @LockedJob("poll")
        @Transactional
        void poll(ScheduledExecution execution) {}
    }

    private static Object execution(String method, long hour) {
        return execution(method, Instant.EPOCH.plus(Duration.ofDays(2)).plus(HOUR.multipliedBy(hour)));
    }

    private static Object execution(String method, Instant tick) {
        return Proxy.newProxyInstance(
                LockedJobTest.class.getClassLoader(),
                new Class<?>[] {ScheduledExecution.class, Trigger.class},
                (proxy, called, arguments) -> switch (called.getName()) {
                    case "getTrigger" -> proxy;
                    case "getMethodDescription" -> Jobs.class.getName() + "#" + method;
                    case "getScheduledFireTime", "getPreviousFireTime" -> tick;
                    case "getNextFireTime" -> tick.plus(HOUR);
                    default -> throw new UnsupportedOperationException(called.getName());
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"hourly", "poll"})
    void twoInstancesRunOnceAnHour(String method) throws Exception {
        for (int hour = 0; hour < 4; hour++) {
            for (Calls instance : hour < 2 ? List.of(first, second) : List.of(second, first)) {
                instance.call(method, runs::incrementAndGet, execution(method, hour));
            }
            locks.advance(HOUR);
        }
        assertThat(runs).hasValue(4);
    }

    @Test
    void aSecondApplicationWithTheSameJobIsRefused() {
        claimHourly(Map.of("quarkus.application.name", "billing"));
        claimHourly(Map.of("quarkus.application.name", "billing"));
        claimHourly(Map.of("quarkus.application.name", "invoices", "locker.application", "billing"));

        assertThatThrownBy(() -> claimHourly(Map.of("quarkus.application.name", "shipping")))
                .hasMessageContainingAll("name=hourly", "other=billing", "Jobs.hourly");
    }

    private void claimHourly(Map<String, String> properties) {
        Settings settings = new Settings(name -> Optional.ofNullable(properties.get(name)));
        ScheduledJobs jobs = new ScheduledJobs(locks::locker, settings, first.holds, (delay, method, execution) -> {});
        Method method = Calls.method(Jobs.class, "hourly");
        jobs.claim(jobs.jobOf(jobs.parsed(method, method.getAnnotation(LockedJob.class)), new LockName("hourly")));
    }

    @Test
    void aDirectCallHoldsTheLockAndUsesUpNoTick() throws Exception {
        for (Object argument : Arrays.asList(null, execution("poll", 0), execution("report", 0))) {
            first.call("report", () -> first.holds.get("nightly-report"), argument);
        }
        assertThat(locks.locker().job("nightly-report").inspect().runs())
                .hasSize(3)
                .allMatch(run -> run.state() == JobState.SUCCEEDED);
        assertThat(locks.isLocked("nightly-report")).isFalse();
    }

    @Test
    void anInstanceThatShutsDownLeavesTheTickToTheOthers() throws Exception {
        first.holds.runningCalls().stop(HOUR);

        first.call("report", () -> runs.addAndGet(10), execution("report", 0));
        second.call("report", runs::incrementAndGet, execution("report", 0));

        assertThat(runs).hasValue(1);
    }

    @Test
    void aDirectCallStillRunsDuringShutdown() throws Exception {
        first.holds.runningCalls().stop(HOUR);

        first.call("report", runs::incrementAndGet, (Object) null);

        assertThat(runs).hasValue(1);
    }

    @Test
    void aLostLockRollsBackAndIsRecorded() {
        Callable<?> breaking = () -> locks.locker().lock("poll").breakHolds("stuck");
        assertThatThrownBy(() -> first.call("poll", breaking, execution("poll", 0)))
                .isInstanceOf(LockLostException.class)
                .hasCauseInstanceOf(RollbackException.class);
        assertThat(locks.locker().job("poll").inspect().state()).isEqualTo(JobState.FAILED);
    }

    record Tenant(String id) {
        @Scheduled(cron = "${cron:0 30 2 * * ?}", timeZone = "{billing.zone}")
        @LockedJob(value = "report/{id}", onBusy = OnBusy.SKIP)
        void report(ScheduledExecution execution) {}
    }

    @Test
    void aNameMayUseThePropertiesOfTheBean() throws Exception {
        Calls calls = new Calls(Tenant.class, locks.locker(), Map.of());
        locks.holdElsewhere("report/busy");
        for (String id : List.of("north", "{50%}\n", "busy")) {
            calls.target = new Tenant(id);
            calls.call("report", runs::incrementAndGet, execution("report", 0));
            calls.call("report", runs::incrementAndGet, (Object) null);
        }
        assertThat(runs).hasValue(4);
        assertThat(locks.locker().job("report/north").inspect().runs()).hasSize(2);
    }

    private JobTimetable timetableOf(Class<?> bean, String name) {
        Method method = Calls.method(bean, name);
        return new JobTimetable(
                first.scheduled.parsed(method, method.getAnnotation(LockedJob.class)),
                new Settings(key -> Optional.empty()));
    }

    @Test
    void daylightSavingDropsATickAtHalfPastTwoButDoublesNone() {
        JobTimetable ticks = timetableOf(Tenant.class, "report");
        assertThat(Stream.of("03-27T23:00", "10-30T23:00", "10-31T00:30", "10-31T01:10"))
                .map(time -> ticks.timeAfter(Instant.parse("2027-" + time + ":00Z"))
                        .orElseThrow()
                        .toString())
                .containsExactly(
                        "2027-03-29T00:30:00Z", "2027-10-31T00:30:00Z", "2027-11-01T01:30:00Z", "2027-11-01T01:30:00Z");
    }

    static class Billing {
        @Scheduled(cron = "0 30 2 * * ?", timeZone = "Europe/Berlin")
        @LockedJob("daily")
        void daily(ScheduledExecution execution) {}

        @Scheduled(cron = "0 30 * * * ?", timeZone = "Europe/Berlin")
        @LockedJob("hourly")
        void hourly(ScheduledExecution execution) {}
    }

    /**
     * In UTC, 02:30 is first 00:30 and then 01:30. Quartz fires only at the second, and off the tick after a misfire.
     */
    @ParameterizedTest
    @CsvSource({
        "daily, 10-31T00:30:00 10-31T01:30:00, 1",
        "daily, 10-31T01:30:00, 1",
        "daily, 10-31T00:30:00 10-31T01:30:00 11-01T01:30:00, 2",
        "hourly, 10-31T00:30:00 10-31T01:30:00, 2",
        "daily, 06-01T00:30:00 06-01T00:32:07.123, 1",
        "daily, 06-01T00:32:07.123 06-01T00:33:01.456, 1",
    })
    void aCallBetweenTicksRunsOnlyIfTheLastTickHasNot(String method, String times, int expected) throws Exception {
        for (String time : List.of(times.split(" "))) {
            new Calls(Billing.class, locks.locker(), Map.of())
                    .call(method, runs::incrementAndGet, execution(method, Instant.parse("2021-" + time + "Z")));
        }
        assertThat(runs).hasValue(expected);
    }

    static class Spellings {
        @Scheduled(every = "2S")
        @LockedJob("upper-case")
        void upperCase(ScheduledExecution execution) {}

        @Scheduled(every = "${poll.every:${undefined}}")
        @LockedJob("unused-default")
        void unusedDefault(ScheduledExecution execution) {}

        @Scheduled(every = "${undefined:${poll.every}}")
        @LockedJob("used-default")
        void usedDefault(ScheduledExecution execution) {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"upperCase", "unusedDefault", "usedDefault"})
    void aScheduleIsReadAsQuarkusReadsIt(String method) {
        assertThat(timetableOf(Spellings.class, method).interval())
                .hasValueSatisfying(every -> assertThat(every.length()).hasSeconds(2));
    }

    static class Pollers {
        @Scheduled(every = "2m")
        @LockedJob("plain")
        void plain(ScheduledExecution execution) {}

        @Scheduled(every = "2m")
        @LockedJob(value = "watched", overdueAfter = "2m")
        void watched(ScheduledExecution execution) {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "watched"})
    void aUsersGracePeriodIsNotTakenForTheDefault(String name) {
        JobTimetable ticks = timetableOf(Pollers.class, name);
        assertThat(ticks.overdueAfter()).contains(Duration.ofMinutes(2));
        assertThat(ticks.isOverdueAfterDefault()).isEqualTo(name.equals("plain"));
    }

    @Test
    void aCallThatAnOutageFailsIsRepeated() throws Exception {
        locks.refuseRequests();
        assertThatThrownBy(() -> first.call("poll", runs::incrementAndGet, execution("poll", 0)))
                .isInstanceOf(BackendUnavailableException.class);
        locks.reset();
        first.call("poll", runs::incrementAndGet, first.outOfTurn.remove(0));
        assertThat(runs).hasValue(1);
        assertThat(first.outOfTurn).isEmpty();
    }

    static class Misused {
        @Scheduled(every = "1h")
        @LockedJob("a")
        void withoutExecution() {}

        @LockedJob("b")
        void unscheduled(ScheduledExecution execution) {}

        @Scheduled(every = "1h")
        @Scheduled(cron = "0 0 3 * * ?")
        @LockedJob("c")
        void mixed(ScheduledExecution execution) {}

        @Scheduled(every = "1h")
        @LockedJob("poll")
        void sameName(ScheduledExecution execution) {}
    }

    @Test
    void anInvalidJobDeclarationFailsTheBuild() {
        LockerExtension extension = new LockerExtension();
        assertThat(extension.jobProblemsOf(Jobs.class)).isEmpty();
        assertThat(extension.jobProblemsOf(Misused.class))
                .hasSize(4)
                .asString()
                .contains("withoutExecution", "unscheduled", "mixed", "sameName");
    }
}
