package io.locker.ui.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.Liveness;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.jobs.history.JobHistory;
import io.locker.jobs.history.JobRun;
import io.locker.jobs.history.JobSchedule;
import io.locker.jobs.history.JobStart;
import io.locker.memory.VirtualTime;
import io.locker.testkit.Await;
import io.locker.ui.model.ClientSource;
import io.locker.ui.model.Monitor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes over real clients of a backend in memory. */
final class RoutesTest {
    private static final Pattern NAME = Pattern.compile("\"name\":\"([^\"]+)");

    private final String address = "memory:" + UUID.randomUUID();
    private final Locker first = Locker.open(address, LockerOptions.defaults().withHolder("first"));
    private final Locker second = Locker.open(address, LockerOptions.defaults().withHolder("second"));
    private final VirtualTime time = new VirtualTime();
    private final Monitor monitor =
            new Monitor(new ClientSource(address, () -> Locker.open(address)), Monitor.INTERVAL, time);
    private final UiApi api = new UiApi(monitor, null);

    private final class Operator implements Viewer {
        @Override
        public Breaking breaking() {
            return Breaking.ON;
        }

        @Override
        public boolean breakHolds(LockName name, String reason, FencingToken token) {
            return monitor.source().breakHolds(name, reason, token);
        }
    }

    @AfterEach
    void close() {
        monitor.close();
        first.close();
        second.close();
    }

    private UiResponse get(String route) {
        return api.answer(new UiRequest("GET", "api/" + route, "", ""), new Operator());
    }

    private String await(String route, String expected) {
        AtomicReference<String> json = new AtomicReference<>("");
        Await.until(route + " has " + expected, () -> {
            time.advance(Monitor.INTERVAL);
            return json.updateAndGet(old -> get(route).text()).contains(expected);
        });
        return String.valueOf(json.get());
    }

    @Test
    void aPlantedDeadlockIsShownAndABreakEndsIt() throws Exception {
        Hold x = first.lock("x").acquire();
        second.lock("y").acquire();
        CompletableFuture<Hold> unusedWait = first.lock("y").acquireAsync();
        CompletableFuture<Hold> next = second.lock("x").acquireAsync();
        assertThat(await("blocking", "\"verdict\":\"possible\"")).contains("\"cycles\":1");

        String form = "name=x&reason=" + "r".repeat(200) + "&token=" + x.token();
        UiRequest request = new UiRequest("POST", "api/break", "application/x-www-form-urlencoded", form);
        assertThat(api.answer(request, new Operator()).status()).isEqualTo(200);

        Hold successor = Await.get(next);
        assertThat(api.answer(request, new Operator()).status()).isEqualTo(409);
        assertThat(first.lock("x").inspect().holders())
                .extracting(LockInfo.Holder::token)
                .containsExactly(successor.token());
        assertThat(get("timeline").text()).contains("\"kind\":\"broken\",\"lock\":\"x\",\"client\":\"first\"");
        await("blocking", "\"cycles\":[]");
    }

    @Test
    void aWaitingCandidateDoesNotCountAsContention() {
        var unusedLeader = first.election("scheduler").join("ann");
        await("elections", "\"purpose\":\"ann\"");
        var unusedCandidate = second.election("scheduler").join("bob");

        assertThat(await("elections", "\"candidateCount\":1")).contains("\"contended\":0", "\"elections\":1");
    }

    @Test
    void updateLocksWithPurposesAreNotShownAsElections() throws Exception {
        AcquireOptions one = AcquireOptions.defaults().purpose("reprice");
        AcquireOptions other = AcquireOptions.defaults().purpose("restock");
        first.lock("x").update().acquire(one.lease(Duration.ofMinutes(5)));
        second.lock("y").update().acquire(other);
        var unusedWait = first.lock("y").update().acquireAsync(one);
        var unusedOtherWait = second.lock("x").update().acquireAsync(other);

        assertThat(await("status", "\"cycles\":1")).contains("\"elections\":0", "\"clients\":2");
    }

    @Test
    void candidatesBehindAnOrdinaryHoldHaveNoLeader() throws Exception {
        Hold stray = first.lock("scheduler").acquire();
        var unusedCandidate = second.election("scheduler").join("bob");
        assertThat(await("elections", "\"leaderless\":1")).contains("\"leader\":null");

        stray.close();
        await("elections", "\"leaderless\":0");
    }

    @ParameterizedTest
    @CsvSource({
        "sort=-name, z b:1 a/y/2 a/y/1 a/x",
        "sort=-name&offset=1&limit=2, b:1 a/y/2",
        "sort=holder, z a/x a/y/1 a/y/2 b:1",
        "sort=-queue&limit=1, z",
        "group=1, z a/ b:",
        "group=1&sort=-locks, a/ z b:",
        "group=1&prefix=a/, a/x a/y/",
        "group=1&q=second&sort=name, a/ b: z",
        "prefix=a/y/, a/y/1 a/y/2"
    })
    void locksAreSortedAndGroupedBeforeTheyArePaged(String query, String names) throws Exception {
        for (String name : List.of("a/x", "a/y/1", "a/y/2", "b:1", "z")) {
            (name.matches("a/y/2|b:1") ? second : first).lock(name).acquire();
        }
        var unusedWait = second.lock("z").acquireAsync();
        await("status", "\"locks\":5,\"held\":5,\"contended\":1");

        assertThat(NAME.matcher(get("locks?" + query).text()).results().map(name -> name.group(1)))
                .containsExactly(names.split(" "));
    }

    @Test
    void jobsAreListedApartFromLocks() throws Exception {
        LockName job = new LockName("backup");
        JobRun.Timing timing = new JobRun.Timing(Instant.EPOCH, Duration.ofMinutes(1), Duration.ofSeconds(2));
        try (Hold hold = first.lock(JobHistory.lockOf(job).value()).acquire()) {
            JobRun run = new JobRun("web-2", hold.token(), 3, timing);
            hold.attach(new JobHistory(job, List.of(run)).encode(), Duration.ofHours(1));
        }

        assertThat(await("jobs", "\"exitCode\":3")).contains("\"name\":\"backup\",\"running\":false,\"failed\":true");
        assertThat(get("locks").text()).contains("\"total\":0");
    }

    private void record(JobHistory history) throws InterruptedException {
        try (Hold hold = first.lock(JobHistory.lockOf(history.job()).value()).acquire()) {
            hold.attach(history.encode(), Duration.ofHours(1));
        }
    }

    @Test
    void aRunIsRunningUntilItLosesItsLockAndThenHasDied() throws Exception {
        Hold run = second.lock("backup").acquire();
        JobStart start = new JobStart("second", run.token(), Instant.EPOCH, Duration.ZERO, Liveness.ALIVE);
        record(new JobHistory(new LockName("backup"), List.of()).with(start));
        assertThat(await("jobs", "\"state\":\"running\"")).contains("\"failedJobs\":0", "running for ");

        run.close();

        assertThat(await("jobs", "\"state\":\"died\"")).contains("\"failedJobs\":1", "\"running\":false");
    }

    @Test
    void aJobThatHasNotRunInTimeIsOverdue() throws Exception {
        JobRun.Timing timing = new JobRun.Timing(Instant.EPOCH, Duration.ofHours(3), Duration.ofSeconds(2));
        JobRun success = new JobRun("web-2", new FencingToken(7), 0, timing);
        record(new JobHistory(new LockName("backup"), List.of(success))
                .with(JobSchedule.ofPeriod(Duration.ofHours(1))));

        assertThat(await("jobs", "\"state\":\"overdue\"")).contains("\"failedJobs\":1", "finished within 2 h");
    }

    @Test
    void listsArePagedAndTextIsEscaped() throws Exception {
        for (String name : List.of("a", "b<script>\"\\\u00e9", "c")) {
            first.lock(name).acquire();
        }

        assertThat(await("locks?offset=1&limit=1", "\"total\":3"))
                .contains("\"items\":[{\"name\":\"b\\u003cscript>\\\"\\\\\u00e9\"")
                .containsOnlyOnce("\"name\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "locks?limit=0",
                "locks?limit=501",
                "locks?offset=-1",
                "locks?only=x",
                "locks?sort=x",
                "locks?group=2",
                "timeline?sort=name",
                "locks?q=%zz",
                "locks?q=a&q=b",
                "lock",
                "lock?name=+a"
            })
    void anInvalidQueryIsRefused(String route) {
        assertThat(get(route).text()).startsWith("{\"error\":\"bad-request\"");
    }
}
