package io.locker.testsupport.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.DistributedJob;
import io.locker.api.JobInfo;
import io.locker.api.JobState;
import io.locker.testkit.Await;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.ServerLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Three real instances of an application share a job while they and their store are restarted.
 *
 * <p>The job is named {@code report}, and has the schedule {@link #CRON}. An instance prints {@code ready} when it has
 * started. A run prints {@code began N}, works for two seconds, and prints {@code ended N}, where N is the time of its
 * start in milliseconds since the epoch.
 */
@Tag("slow")
public abstract class RollingJobContract {

    /** The schedule, in a form that Spring and Quarkus both accept. */
    public static final String CRON = "0/20 * * * * ?";

    private static final long PERIOD = 20_000;

    private final List<TestProcess> instances = new ArrayList<>();
    private String address = "";

    /** Constructor for subclasses to call. */
    protected RollingJobContract() {}

    /**
     * Describes the store.
     *
     * @return a server that keeps its data when it is killed
     */
    protected abstract ServerLaunchConfig server();

    /**
     * Returns the address for all clients.
     *
     * @param store the running server
     * @return the server's URL by default
     */
    protected String address(TestServer store) {
        return store.url();
    }

    /**
     * Describes an instance.
     *
     * @param at the value for {@code locker.at}
     * @return the command
     */
    protected abstract TestProcess.Builder instance(String at);

    @AfterEach
    final void killInstances() {
        instances.forEach(TestProcess::close);
    }

    @Test
    @Timeout(900)
    final void everyTickRunsOnceAndOnlyTheTicksWithoutAnInstanceAreMissed() {
        try (TestServer store = TestServers.own(server())) {
            address = address(store);
            for (int i = 0; i < 3; i++) {
                startInstance();
            }
            long first = nextTick();
            interruptStore(-1_000, 1_000, store::kill, store::restart);
            replaceRunningInstance();
            interruptStore(-500, 6_500, store::freeze, store::thaw);
            replaceOldestInstanceAtTick();
            interruptStore(20, 2_000, store::kill, store::restart);
            replaceRunningInstance();
            interruptStore(1_000, 9_000, store::freeze, store::thaw);
            awaitSuccess(nextTick());
            instances.stream().filter(TestProcess::isAlive).forEach(each -> each.signal("TERM"));
            instances.forEach(TestProcess::awaitEnd);

            long last = Collections.max(ticks("began"));
            assertThat(ticks("began"))
                    .isEqualTo(ticks("ended"))
                    .filteredOn(tick -> tick >= first)
                    .isEqualTo(LongStream.rangeClosed(first, last).boxed().toList());
            missThreeTicksAfter(last);
        }
    }

    /** The times are milliseconds from the next tick. */
    private void interruptStore(long from, long until, Runnable stop, Runnable start) {
        long tick = nextTick();
        awaitTime(tick, from);
        stop.run();
        awaitTime(tick, until);
        start.run();
        if (from > 0) {
            awaitRecordOfEnd(tick);
        }
        awaitSuccess(tick);
    }

    /** A run that ends during an outage may release its lock before its record arrives. */
    private void awaitRecordOfEnd(long tick) {
        awaitPrinted("ended", tick);
        try (Locker observer = Locker.open(address)) {
            DistributedJob job = observer.job("report");
            Await.until("the end is recorded", () -> job.inspect().state() == JobState.SUCCEEDED);
        }
    }

    private void replaceRunningInstance() {
        long tick = nextTick();
        awaitPrinted("began", tick);
        replace(instances.stream()
                .filter(each -> ticks(each, "began").contains(tick))
                .findAny()
                .orElseThrow());
        awaitSuccess(tick);
    }

    private void replaceOldestInstanceAtTick() {
        long tick = nextTick();
        awaitTime(tick, -30);
        replace(instances.stream().filter(TestProcess::isAlive).findFirst().orElseThrow());
        awaitSuccess(tick);
    }

    private void replace(TestProcess old) {
        old.signal("TERM");
        old.awaitEnd();
        startInstance();
    }

    private TestProcess startInstance() {
        TestProcess started = instance(address).start();
        instances.add(started);
        return started.awaitOut("ready" + System.lineSeparator());
    }

    /** An instance that needs more than a period to start misses further ticks, which must then count too. */
    private void missThreeTicksAfter(long last) {
        awaitTime(last + 3, 1_000);
        TestProcess late = startInstance().awaitOut("ended ");
        long missed = ticks(late, "began").get(0) - last - 1;
        System.out.println(
                "contract=" + getClass().getName() + " runs=" + ticks("began").size() + " missed=" + missed);
        try (Locker observer = Locker.open(address)) {
            assertThat(observer.job("report").inspectSchedule().missedCount())
                    .isEqualTo(missed)
                    .isGreaterThanOrEqualTo(3);
        }
    }

    /** Fails on any state that would raise an alarm. */
    private void awaitSuccess(long tick) {
        awaitPrinted("ended", tick);
        try (Locker observer = Locker.open(address)) {
            DistributedJob job = observer.job("report");
            Await.until(
                    "the run has released its lock",
                    () -> observer.lock("report").inspect().isFree());
            JobInfo info = job.inspect();
            assertThat(info.state().needsAttention()).as("%s", info).isFalse();
            assertThat(info.runs()).noneMatch(run -> run.state().needsAttention());
            assertThat(job.inspectSchedule().missedTicks()).isEmpty();
        }
    }

    private void awaitPrinted(String word, long tick) {
        awaitTime(tick, 0);
        Await.until(
                Await.EVENTUALLY,
                "a run has printed " + word,
                () -> ticks(word).stream().anyMatch(each -> each >= tick));
        assertThat(ticks(word))
                .as(() -> instances.stream().map(TestProcess::out).toList().toString())
                .containsOnlyOnce(tick);
    }

    /** Returns the first tick that leaves time to place a fault before it. */
    private static long nextTick() {
        return (System.currentTimeMillis() + 1_500) / PERIOD + 1;
    }

    private static void awaitTime(long tick, long offset) {
        Await.letPass(Duration.ofMillis(Math.max(0, tick * PERIOD + offset - System.currentTimeMillis())));
    }

    private List<Long> ticks(String word) {
        return instances.stream()
                .flatMap(each -> ticks(each, word).stream())
                .sorted()
                .toList();
    }

    /** A run never starts after the following tick, so its time names its tick. A timer may fire slightly early. */
    private static List<Long> ticks(TestProcess instance, String word) {
        return Pattern.compile("(?m)^" + word + " (\\d+)\\R")
                .matcher(instance.out())
                .results()
                .map(line -> (Long.parseLong(line.group(1)) + 50) / PERIOD)
                .toList();
    }
}
