package io.locker.testkit;

import static java.util.Collections.frequency;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.versioned.VersionedBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * How many requests the backend on a versioned store sends. The clients run on a manual clock, which waits for their
 * heartbeats. A thread that falls behind it can only lower a count.
 */
abstract class VersionedRequestTests extends VersionedStoreContractPart {
    private static final long SECOND = 1_000_000_000L;
    private static final long MINUTE = 60 * SECOND;
    private static final int CYCLES = 10;
    private static final int WAITERS = 8;

    /** A heartbeat and a sweep may be in progress when a session ends. */
    private static final int STRAGGLERS = 6;

    private final ManualClock time = new ManualClock();
    private final List<CountingVersionedStore> stores = new ArrayList<>();
    private final List<Locker> lockers = new ArrayList<>();

    @AfterEach
    void closeLockers() {
        lockers.forEach(Locker::close);
    }

    @Test
    void aCycleOnANewNameTakesFourRequestsOrTwoWithBulkWrites() throws InterruptedException {
        Locker locker = open();
        stores.getFirst().drain();

        for (int i = 0; i < CYCLES; i++) {
            locker.lock("new/" + i).acquire().close();
        }
        advanceTo(10 * SECOND);
        await("all keys are deleted", () -> isEmpty("l"));

        List<String> requests = stores.getFirst().drain();
        boolean inBulk = stores.getFirst().acceptsBulkWrites();
        assertThat(requests)
                .filteredOn(request -> request.matches("(get|put|writeAll) l|get f"))
                .hasSize((inBulk ? 2 : 4) * CYCLES);
        assertThat(requests)
                .filteredOn(request -> request.matches("delete(All)? l"))
                .hasSize(inBulk ? 1 : CYCLES);
        assertThat(frequency(requests, "put f"))
                .as("the write that all deletes share")
                .isOne();
    }

    @Test
    void aCycleOnARecentNameTakesTwoRequests() throws InterruptedException {
        Locker locker = open();
        locker.lock("recent").acquire().close();
        stores.getFirst().drain();

        for (int i = 0; i < CYCLES; i++) {
            locker.lock("recent").acquire().close();
        }

        assertThat(stores.getFirst().drain()).hasSize(2 * CYCLES).containsOnly("put l");
    }

    @Test
    void aClientThatIsIdleForTwoMinutesSendsNothing() throws InterruptedException {
        open().lock("once").acquire().close();

        advanceTo(10 * SECOND);
        await("the key is deleted", () -> isEmpty("l"));
        advanceTo(MINUTE);
        await("the next check for idle sessions is scheduled", () -> time.hasTimerAt(2 * MINUTE));
        advanceTo(2 * MINUTE);
        await("the session is closed", () -> isEmpty("s"));
        stores.getFirst().drain();

        List<String> later = new ArrayList<>();
        Await.until("an hour passes without a request", () -> {
            advanceTo(time.nanos() + 60 * MINUTE);
            return !later.addAll(stores.getFirst().drain());
        });
        assertThat(later).hasSizeLessThanOrEqualTo(STRAGGLERS);
    }

    @Test
    @Tag("ci")
    void eightWaitersSendAtMost600RequestsAMinute(TestReporter reporter) throws InterruptedException {
        Locker holder = open();
        Hold hold = holder.lock("wanted").acquire();
        for (int i = 1; i <= WAITERS; i++) {
            int waiters = i;
            CompletableFuture<Hold> _ = open().lock("wanted").acquireAsync();
            await(
                    "the claim is queued",
                    () -> holder.lock("wanted").inspect().waiters().size() == waiters);
        }
        advanceTo(MINUTE);
        stores.forEach(CountingVersionedStore::drain);

        advanceTo(2 * MINUTE);

        List<String> requests = new ArrayList<>();
        stores.subList(1, stores.size()).forEach(store -> requests.addAll(store.drain()));
        String counts = String.valueOf(requests.stream().collect(groupingBy(name -> name, TreeMap::new, counting())));
        reporter.publishEntry("requests", counts);
        assertThat(hold.isValid()).isTrue();
        assertThat(holder.lock("wanted").inspect().waiters()).hasSize(WAITERS);
        assertThat(requests.size() - frequency(requests, "clock")).as(counts).isLessThanOrEqualTo(600);
        assertThat(frequency(requests, "clock")).as(counts).isLessThanOrEqualTo(2 * frequency(requests, "put s"));
    }

    private Locker open() {
        CountingVersionedStore store = new CountingVersionedStore(anotherClient(), time);
        stores.add(store);
        Locker locker = Locker.using(
                VersionedBackend.open(store, new OpenRequest(REQUEST.uri(), Duration.ofHours(1), time)),
                LockerOptions.defaults()
                        .withLease(Duration.ofSeconds(30))
                        .withRequestTimeout(Duration.ofMinutes(10))
                        .withTime(time));
        lockers.add(locker);
        return locker;
    }

    private boolean isEmpty(String kind) {
        return store().list(kind, "", 1, TIMEOUT).isEmpty();
    }

    /** Gives the threads that each timer starts a moment, and never leaves a session far behind. */
    private void advanceTo(long nanos) {
        while (time.nanos() < nanos) {
            long next = Math.min(nanos, time.nanos() + SECOND);
            while (time.runNext(next)) {
                Await.letPass(Duration.ofMillis(1));
            }
            long recently = time.nanos() - 4 * SECOND;
            await("a heartbeat", () -> stores.stream().allMatch(store -> store.hasBeatenSince(recently)));
        }
    }

    /** Waits while the clock stands still. */
    private void await(String what, BooleanSupplier condition) {
        Await.until(Await.EVENTUALLY, what, () -> !time.runNext(time.nanos()) && condition.getAsBoolean());
    }
}
