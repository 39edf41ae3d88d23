package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedJob;
import io.locker.api.JobState;
import io.locker.testkit.Await;
import io.locker.testkit.ChildJvm;
import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.PostgresLaunchConfig;
import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three processes, whose schedulers' clocks are two seconds apart, share a job on a real server. */
@Tag("slow")
@Timeout(400)
class LockedJobProcessesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    /** The seconds between the fastest and the slowest clock. */
    private static final int SKEW = 4;

    private final List<TestProcess> instances = new ArrayList<>();

    @AfterEach
    void stop() {
        instances.forEach(TestProcess::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "redis"})
    void eachTickRunsOnceAlsoWhenAnInstanceIsKilled(String kind) {
        try (TestServer server =
                        TestServers.own(kind.equals("redis") ? RedisLaunchConfig.PLAIN : PostgresLaunchConfig.PLAIN);
                Locker observer =
                        Locker.open(server.url(), LockerOptions.defaults().withRequestTimeout(Await.SOON))) {
            for (int offset : List.of(2, 0, -2)) {
                instances.add(TestProcess.java(
                                ChildJvm.QUICK_START,
                                TickingInstance.class,
                                "--offset=" + offset,
                                "--locker.at=" + server.url(),
                                "--locker.lease=6s",
                                "--management.health.locker.enabled=false")
                        .start());
            }
            checkHundredTicks();
            checkKilledRun(observer.job("report"));
        }
    }

    private void checkHundredTicks() {
        awaitEverywhere(1);
        long first = Collections.max(printed("tick")) + 1;
        long end = first;
        List<Long> due = List.of();
        while (due.size() < 100) {
            end += 100 - due.size();
            awaitEverywhere(end + SKEW);
            due = ticksWithoutLateCall(first, end);
        }

        assertThat(printed("ran")).doesNotHaveDuplicates().containsAll(due);
    }

    /** A tick expires at the next one, so a machine on which a call takes a second may miss it. */
    private List<Long> ticksWithoutLateCall(long first, long end) {
        List<Long> late = printed("late");
        return LongStream.range(first, end)
                .filter(tick -> late.stream().allMatch(other -> Math.abs(other - tick) > SKEW))
                .boxed()
                .toList();
    }

    private void checkKilledRun(DistributedJob job) {
        TestProcess fastest = instances.get(0);
        fastest.type("hang\n");
        fastest.awaitOut("hanging").kill();
        int before = printed("ran").size();

        Await.until(
                PATIENCE,
                "the run has died",
                () -> job.inspect().runs().stream().anyMatch(run -> run.state() == JobState.DIED));
        Await.until(PATIENCE, "the ticks resume", () -> printed("ran").size() >= before + 5);
        assertThat(printed("ran")).doesNotHaveDuplicates();
        assertThat(job.inspect().state().needsAttention()).isFalse();
    }

    private void awaitEverywhere(long tick) {
        for (TestProcess each : instances) {
            Await.until(PATIENCE, "tick " + tick, () -> {
                assertThat(each.isAlive()).as(each::out).isTrue();
                return printed(each, "tick").anyMatch(passed -> passed >= tick);
            });
        }
    }

    private List<Long> printed(String word) {
        return instances.stream().flatMap(each -> printed(each, word)).toList();
    }

    private static Stream<Long> printed(TestProcess instance, String word) {
        return Pattern.compile("(?m)^" + word + " (\\d+)\\R")
                .matcher(instance.out())
                .results()
                .map(line -> Long.valueOf(line.group(1)));
    }
}
