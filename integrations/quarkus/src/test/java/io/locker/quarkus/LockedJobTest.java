package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.api.JobState;
import io.locker.api.LockLostException;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two instances share a job. */
class LockedJobTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @AutoClose
    private final TestLocker locks = new TestLocker();

    private final Calls first = new Calls(Jobs.class, locks.locker(), Map.of());
    private final Calls second = new Calls(Jobs.class, locks.locker(), Map.of());
    private final AtomicInteger runs = new AtomicInteger();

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

        @Scheduled(every = "1h")
        @LockedJob("poll")
        @Transactional
        void poll(ScheduledExecution execution) {}
    }

    private static Object execution(String method, long hour) {
        Instant tick = Instant.EPOCH.plus(HOUR.multipliedBy(hour));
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
    @ValueSource(strings = {"report", "poll"})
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
        @Scheduled(cron = "${cron:0 30 2 * * ?}", timeZone = "{zone}")
        @LockedJob(value = "report/{id}", onBusy = OnBusy.SKIP)
        void report(ScheduledExecution execution) {}
    }

    @Test
    void aNameMayUseThePropertiesOfTheBean() throws Exception {
        Calls calls = new Calls(Tenant.class, locks.locker(), Map.of("zone", "UTC"));
        locks.holdElsewhere("report/busy");
        for (String id : List.of("north", "{50%}\n", "busy")) {
            calls.target = new Tenant(id);
            calls.call("report", runs::incrementAndGet, execution("report", 0));
            calls.call("report", runs::incrementAndGet, (Object) null);
        }
        assertThat(runs).hasValue(4);
        assertThat(locks.locker().job("report/north").inspect().runs()).hasSize(2);
    }

    @Test
    void daylightSavingDropsATickAtHalfPastTwoButDoublesNone() {
        Method method = Calls.method(Tenant.class, "report");
        JobTimetable ticks = new JobTimetable(
                first.scheduled.parsed(method, method.getAnnotation(LockedJob.class)),
                new Settings(name -> Optional.of("Europe/Berlin").filter(zone -> name.equals("zone"))));
        assertThat(Stream.of("2027-03-27T23:00:00Z", "2027-10-30T23:00:00Z", "2027-10-31T00:30:00Z"))
                .map(time -> ticks.timeAfter(Instant.parse(time)).orElseThrow().toString())
                .containsExactly("2027-03-29T00:30:00Z", "2027-10-31T00:30:00Z", "2027-11-01T01:30:00Z");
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
        Method method = Calls.method(Pollers.class, name);
        JobTimetable ticks = new JobTimetable(
                first.scheduled.parsed(method, method.getAnnotation(LockedJob.class)),
                new Settings(key -> Optional.empty()));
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
