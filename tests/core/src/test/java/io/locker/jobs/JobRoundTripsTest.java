package io.locker.jobs;

import static io.locker.jobs.JobInstances.hour;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedJob;
import io.locker.api.JobInfo;
import io.locker.api.LockName;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.Swap;
import io.locker.spi.UncontendedRelease;
import io.locker.testkit.Await;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The requests of a tick that are under way together. The store holds each back until its companions have come. */
final class JobRoundTripsTest {
    private static final List<Set<String>> SHORT_RUN = List.of(
            Set.of("read job~ticks", "read job~schedule"),
            Set.of("write job"),
            Set.of("write job~ticks", "read job~runs"),
            Set.of("write job~runs"),
            Set.of("write job~runs"),
            Set.of("release job", "write job~schedule"));

    private final VirtualTime time = new VirtualTime();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile List<Set<String>> roundTrips = List.of();

    @AutoClose
    private final Locker client = Locker.using(
            gatedStore(),
            LockerOptions.defaults()
                    .withTime(time)
                    .withLease(Duration.ofDays(1))
                    .withRequestTimeout(Await.SOON));

    private final DistributedJob job = client.job("job");

    private StoreBackend gatedStore() {
        OpenRequest open = new OpenRequest(BackendUri.parse("memory:" + UUID.randomUUID()), Await.SOON, time);
        StoreBackend store = (StoreBackend) new MemoryBackendProvider().open(open);
        return (StoreBackend) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StoreBackend.class}, (self, method, arguments) -> {
                    Object first = arguments == null ? "" : arguments[0];
                    if (first instanceof LockName name) {
                        arrive(method.getName() + " " + name.value());
                    } else if (first instanceof Swap swap) {
                        arrive((swap.document() == null ? "release " : "write ")
                                + swap.name().value());
                    } else if (first instanceof UncontendedRelease release) {
                        arrive("release " + release.swap().name().value());
                    } else if (first instanceof List<?> names) {
                        arrive("read " + names);
                    }
                    return method.invoke(store, arguments);
                });
    }

    private void arrive(String request) {
        requests.add(request);
        int position = requests.lastIndexOf(request);
        int end = 0;
        for (Set<String> together : roundTrips) {
            int start = end;
            end += together.size();
            if (position >= start && position < end) {
                assertThat(together).contains(request);
                Await.until("all of " + together + " are sent", () -> requests.size() >= start + together.size());
            }
        }
    }

    @BeforeEach
    void createTheRecords() throws InterruptedException {
        assertThat(job.runOnceFor(hour(0), hour(1), hold -> {})).isTrue();
        requests.clear();
    }

    @Test
    void aShortRunTakesSixRoundTrips() throws InterruptedException {
        roundTrips = SHORT_RUN;

        assertThat(job.runOnceFor(hour(1), hour(2), hold -> {})).isTrue();

        assertThat(requests)
                .containsExactlyInAnyOrderElementsOf(
                        SHORT_RUN.stream().flatMap(Set::stream).toList());
        assertThat(job.inspectSchedule().nextTick()).contains(hour(2));
    }

    @Test
    void aRecordThatIsNotReadAgainStillAges() throws InterruptedException {
        Duration work = Duration.ofMillis(700);

        assertThat(job.runOnceFor(hour(1), hour(2), hold -> time.advance(work))).isTrue();

        assertThat(requests).containsOnlyOnce("read job~runs");
        assertThat(job.inspect().runs()).extracting(JobInfo.Run::age).containsExactly(work, work);
    }

    @Test
    void afterALongRunTheRecordsAreReadAgain() throws InterruptedException {
        assertThat(job.runOnceFor(hour(1), hour(2), hold -> {
                    time.advance(Duration.ofSeconds(2));
                    requests.clear();
                }))
                .isTrue();

        assertThat(requests).contains("read job~runs", "read job~schedule");
    }
}
