package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.MultiHold;
import io.locker.api.OutcomeUnknownException;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.contract.LockSubject.Client;
import io.locker.testkit.fault.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Releases that nobody waits for. */
abstract class AsyncReleaseContract extends ContractPart {
    private static final Duration TIMEOUT = Duration.ofMillis(600);
    private static final int MANY = 50;
    private static final int TURNS = 4;

    private Client impatient() {
        return fixture()
                .client(LockerOptions.defaults()
                        .withLease(ContractFixture.LONG_LEASE)
                        .withRequestTimeout(TIMEOUT));
    }

    @Test
    void anAsynchronousReleasePassesTheLockOn() throws Exception {
        Hold hold = take(fixture().client("a"));
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);

        CompletableFuture<Release> released = hold.releaseAsync();

        assertThat(hold.isValid()).isFalse();
        Hold next = Await.get(turn);
        assertThat(next.token()).isGreaterThan(hold.token());
        assertThat(Await.get(released)).isEqualTo(Release.RELEASED);
        assertThat(hold.lost()).isNotDone();
        assertThat(Await.get(next.releaseAsync())).isEqualTo(Release.RELEASED);
    }

    @Test
    void allReleasesOfAHoldHaveTheSameOutcome() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        CompletableFuture<Release> first = hold.releaseAsync();
        CompletableFuture<Release> second = hold.releaseAsync();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
        Hold next = take(client);

        assertThat(Await.get(first)).isEqualTo(Release.RELEASED);
        assertThat(Await.get(second)).isEqualTo(Release.RELEASED);
        assertThat(Await.get(hold.releaseAsync())).isEqualTo(Release.RELEASED);
        hold.close();
        assertThat(next.isValid()).isTrue();
        next.release();
    }

    @Test
    @DetectsKnownFault({"D1", "D3"})
    void releasingALostHoldReportsTheLossAtOnce() throws Exception {
        Hold hold = take(fixture().client("a"));
        lockOf(fixture().client("admin")).breakHolds("stuck");
        Hold next = take(fixture().client("b"));
        Await.get(hold.lost());

        assertThat(Await.get(hold.releaseAsync())).isEqualTo(Release.ALREADY_LOST);
        assertThat(next.isValid()).isTrue();
        next.release();
    }

    @Test
    @DetectsKnownFault({"D2", "U24"})
    void anOutageEndsAReleaseInTimeWithAnUnknownOutcome() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client client = impatient();
        Hold hold = take(client);
        CompletableFuture<Hold> turn = queueUp(fixture().client("b"), 0);
        client.faults().cutOff();
        long begin = fixture().clock().nanos();

        CompletableFuture<Release> released = hold.releaseAsync();

        boolean doneAtOnce = released.isDone();
        Await.withinLease(fixture().clock(), begin, TIMEOUT, "checking the future");
        assertThat(doneAtOnce).isFalse();
        assertThatThrownBy(() -> released.get(Await.SOON.toMillis(), TimeUnit.MILLISECONDS))
                .isInstanceOf(ExecutionException.class)
                .cause()
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContainingAll("name=" + fixture().name(), "token=" + hold.token());
        client.faults().reconnect();
        Await.get(turn, ContractFixture.LONG_LEASE.dividedBy(2)).release();
    }

    @Test
    void chainsOfFuturesTakeAndGiveBackManyLocks() throws Exception {
        fixture().requiresManyWrites();
        Client client = fixture().client("a");
        List<CompletableFuture<Long>> chains = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            chains.add(turns(client.lock(fixture().name() + "/" + i), TURNS, 0));
        }

        for (CompletableFuture<Long> chain : chains) {
            assertThat(Await.get(chain)).isPositive();
        }
        assertThat(client.lock(fixture().name() + "/0").inspect().isFree()).isTrue();
    }

    /** Takes a lock again and again, each time when it was given back; the last token. */
    private static CompletableFuture<Long> turns(DistributedLock lock, int left, long before) {
        if (left == 0) {
            return CompletableFuture.completedFuture(before);
        }
        return lock.acquireAsync(within(Await.SOON)).thenCompose(hold -> {
            long token = hold.token().value();
            assertThat(token).isGreaterThan(before);
            return hold.releaseAsync().thenCompose(released -> turns(lock, left - 1, token));
        });
    }

    @Test
    void locksThatWereTakenTogetherAreGivenBackOneByOne() throws Exception {
        Client client = fixture().client("a");
        List<String> names = List.of(
                fixture().name() + "/a", fixture().name() + "/b", fixture().name() + "/c");
        MultiHold all =
                client.locker().all(names.get(0), names.get(1), names.get(2)).acquire(within(Await.SOON));

        List<CompletableFuture<Release>> two =
                List.of(all.holds().get(0).releaseAsync(), all.holds().get(1).releaseAsync());

        for (CompletableFuture<Release> one : two) {
            assertThat(Await.get(one)).isEqualTo(Release.RELEASED);
        }
        assertThat(client.lock(names.getFirst()).inspect().isFree()).isTrue();
        assertThat(client.lock(names.get(1)).inspect().isFree()).isTrue();
        assertThat(client.lock(names.get(2)).inspect().isFree()).isFalse();
        assertThat(Await.get(all.releaseAsync())).isEqualTo(Release.RELEASED);
        assertThat(client.lock(names.get(2)).inspect().isFree()).isTrue();
    }

    @Test
    @DetectsKnownFault({"D2", "F3"})
    void aFailedReleaseOfOneOfSeveralLocksCanBeRepeated() throws Exception {
        fixture().requires(Fault.CUT_OFF);
        Client client = impatient();
        String gone = fixture().name() + "/a";
        String stays = fixture().name() + "/b";
        MultiHold both = client.locker().all(gone, stays).acquire(within(Await.SOON));
        Hold one = both.holds().getFirst();
        client.faults().cutOff();

        assertThatThrownBy(one::release).isInstanceOf(LockException.class);

        assertThat(one.isValid()).isFalse();
        client.faults().reconnect();
        Await.until("it is released", () -> isReleased(one));
        assertThat(client.lock(gone).inspect().isFree()).isTrue();
        assertThat(one.release()).isEqualTo(Release.RELEASED);
        assertThat(both.holds().get(1).isValid()).isTrue();
        assertThat(client.lock(stays).inspect().isFree()).isFalse();
        assertThat(both.holds().get(1).release()).isEqualTo(Release.RELEASED);
        assertThat(client.lock(stays).inspect().isFree()).isTrue();
        assertThat(both.release()).isEqualTo(Release.RELEASED);
    }

    private static boolean isReleased(Hold hold) {
        try {
            return hold.release() == Release.RELEASED;
        } catch (LockException e) {
            return false;
        }
    }

    @Test
    void aClientThatClosesLeavesNoReleaseWithoutAnAnswer() throws Exception {
        Client client = fixture().client("a");
        List<CompletableFuture<Release>> releases = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            releases.add(take(client.lock(fixture().name() + "/" + i)).releaseAsync());
        }

        client.locker().close();

        Await.until("all releases have completed", () -> releases.stream().allMatch(CompletableFuture::isDone));
    }
}
