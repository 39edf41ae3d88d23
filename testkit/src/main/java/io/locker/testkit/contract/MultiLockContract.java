package io.locker.testkit.contract;

import static io.locker.api.AcquireOptions.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.AcquireOptions;
import io.locker.api.DeadlockException;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockTimeoutException;
import io.locker.api.Loss;
import io.locker.api.MultiHold;
import io.locker.api.MultiLock;
import io.locker.api.Release;
import io.locker.api.Ticket;
import io.locker.spi.Capability;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.contract.LockSubject.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Several locks together, all or none. */
abstract class MultiLockContract extends ContractPart {
    private String a() {
        return fixture().name() + "/a";
    }

    private String b() {
        return fixture().name() + "/b";
    }

    private MultiLock both(Client client) {
        return client.locker().all(b(), a(), a());
    }

    private static MultiHold take(MultiLock lock) throws InterruptedException {
        return lock.acquire(within(Await.SOON));
    }

    private boolean isFree(Client client, String name) {
        return client.lock(name).inspect().isFree()
                && client.lock(name).inspect().waiters().isEmpty();
    }

    @Test
    void allAreTakenAndAllAreReleased() throws Exception {
        Client client = fixture().client("x");
        MultiHold hold = take(both(client));

        assertThat(both(client).names()).extracting(name -> name.value()).containsExactly(a(), b());
        assertThat(hold.holds()).extracting(one -> one.name().value()).containsExactly(a(), b());
        assertThat(hold.isValid()).isTrue();
        hold.check();
        assertThat(client.lock(a()).tryAcquire()).isEmpty();
        assertThat(client.lock(b()).tryAcquire()).isEmpty();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);

        assertThat(isFree(client, a()) && isFree(client, b())).isTrue();
        assertThat(hold.isValid()).isFalse();
        assertThatThrownBy(hold::check).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void eachHasATokenOfItsOwnLock() throws Exception {
        Client client = fixture().client("x");
        Hold before = take(client.lock(b()));
        before.release();

        MultiHold hold = take(both(client));

        assertThat(hold.token(b())).isGreaterThan(before.token());
        assertThat(hold.holds())
                .allSatisfy(one -> assertThat(hold.token(one.name().value())).isEqualTo(one.token()));
        assertThatIllegalArgumentException().isThrownBy(() -> hold.token("neither"));
        hold.close();
    }

    @Test
    void aDeadlockOfTwoClientsIsFoundOrTimesOut() throws Exception {
        fixture().requires(Capability.FIFO);
        Client x = fixture().client("x");
        Client y = fixture().client("y");
        AcquireOptions patient = within(Await.EVENTUALLY).actor("request 1");
        AcquireOptions hasty = within(Duration.ofMillis(200)).actor("request 2");
        Hold left = x.lock(a()).acquire(patient);
        Hold right = y.lock(b()).acquire(within(Await.SOON).actor("request 2"));
        Ticket waiting = x.lock(b()).takeTicket(patient);

        assertThatThrownBy(() -> y.lock(a()).acquire(hasty))
                .isInstanceOfAny(DeadlockException.class, LockTimeoutException.class);

        right.release();
        waiting.await().release();
        left.release();
    }

    @Test
    @DetectsKnownFault({"F3", "U20"})
    void anAttemptThatFailsTakesNothing() throws Exception {
        Client client = fixture().client("x");
        Hold taken = take(client.lock(b()));
        Client other = fixture().client("y");

        assertThat(both(other).tryAcquire()).isEmpty();

        assertThat(isFree(other, a())).isTrue();
        taken.release();
        assertThat(both(other).tryAcquire()).get().satisfies(MultiHold::close);
    }

    @Test
    @DetectsKnownFault({"U20", "U23"})
    void aWaitingMultiLockLeavesItsGreaterNamesToNestingCallers() throws Exception {
        fixture().requires(Capability.FIFO);
        String c = fixture().name() + "/c";
        Client client = fixture().client("x");
        Hold outer = take(client.lock(b()));
        Client other = fixture().client("y");
        CompletableFuture<MultiHold> waiting =
                fixture().start(() -> take(other.locker().all(a(), b(), c)));
        Await.until(
                "the claim waits for b",
                () -> !client.lock(b()).inspect().waiters().isEmpty());

        assertThat(isFree(client, c)).isTrue();
        take(client.lock(c)).release();
        outer.release();

        assertThat(Await.get(waiting).release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @RunsOnEveryBackend
    void manyNamesAreTakenAroundBusyOnesAndAllAreReleased() throws Exception {
        fixture().requiresManyWrites();
        String prefix = fixture().name() + "/";
        String[] rows =
                IntStream.range(1_000, 1_150).mapToObj(row -> prefix + row).toArray(String[]::new);
        Client client = fixture().client("x");
        Client other = fixture().client("y");
        MultiHold busy = take(client.locker().all(rows[70], rows[71], rows[72], rows[140]));
        assertThat(other.locker().all(rows).tryAcquire()).isEmpty();
        assertThat(client.locker().names(prefix, "", rows.length)).hasSize(4);

        CompletableFuture<MultiHold> waiting = other.locker().all(rows).acquireAsync(within(Await.EVENTUALLY));
        Await.until(
                "a lesser name is taken", () -> !client.lock(rows[69]).inspect().isFree());
        FencingToken earlier = busy.token(rows[140]);
        assertThat(busy.release()).isEqualTo(Release.RELEASED);

        MultiHold hold = Await.get(waiting);
        assertThat(hold.holds()).hasSize(rows.length).allMatch(Hold::isValid);
        assertThat(hold.token(rows[140])).isGreaterThan(earlier);
        assertThat(client.lock(rows[149]).tryAcquire()).isEmpty();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
        assertThat(client.locker().all(rows).tryAcquire()).get().satisfies(MultiHold::close);
    }

    @Test
    @DetectsKnownFault("U20")
    void aClaimThatWouldDeadlockIsShownTheCycle() throws Exception {
        fixture().requires(Capability.DEADLOCK_SEARCH);
        Client one = fixture().client("x");
        Client other = fixture().client("y");
        AcquireOptions first = within(Await.SOON).actor("request 1");
        AcquireOptions second = within(Await.SOON).actor("request 2");
        Hold left = one.lock(a()).acquire(first);
        Hold right = other.lock(b()).acquire(second);
        CompletableFuture<Hold> waiting = fixture().start(() -> other.lock(a()).acquire(second));
        Await.until(
                "the claim waits for a",
                () -> !one.lock(a()).inspect().waiters().isEmpty());

        assertThatThrownBy(() -> one.lock(b()).acquire(first))
                .isInstanceOfSatisfying(
                        DeadlockException.class,
                        deadlock -> assertThat(deadlock.cycle())
                                .containsExactly("request 1 waits for " + b(), "request 2 waits for " + a()));

        assertThat(one.lock(b()).inspect().waiters()).isEmpty();
        left.release();
        Await.get(waiting).release();
        right.release();
    }

    @Test
    @DetectsKnownFault("U20")
    void aDeadlockWithinOneClientIsFoundOnEveryBackend() throws Exception {
        fixture().requires(Capability.FIFO);
        Client client = fixture().client("x");
        AcquireOptions first = within(Await.SOON).actor("request 1");
        AcquireOptions second = within(Await.SOON).actor("request 2");
        Hold left = client.lock(a()).acquire(first);
        Hold right = client.lock(b()).acquire(second);
        Ticket waiting = client.lock(a()).takeTicket(second);

        assertThatThrownBy(() -> client.lock(b()).acquire(first)).isInstanceOf(DeadlockException.class);

        left.release();
        waiting.await().release();
        right.release();
    }

    @Test
    @DetectsKnownFault({"F3", "U20"})
    void aTimeoutLeavesNothing() throws Exception {
        Client client = fixture().client("x");
        Hold taken = take(client.lock(b()));
        Client other = fixture().client("y");

        assertThatThrownBy(() -> both(other).acquire(within(Duration.ofMillis(200))))
                .isInstanceOf(LockTimeoutException.class);

        Await.until("a is free", () -> isFree(client, a()));
        Await.until(
                "no claim waits for b",
                () -> client.lock(b()).inspect().waiters().isEmpty());
        taken.release();
    }

    @Test
    @DetectsKnownFault({"E5", "F3"})
    void anInterruptLeavesNothing() throws Exception {
        fixture().requires(Capability.FIFO);
        Client client = fixture().client("x");
        Hold taken = take(client.lock(b()));
        Client other = fixture().client("y");
        CompletableFuture<MultiHold> waiting = fixture().start(() -> both(other).acquire());
        Await.until(
                "the claim waits for b",
                () -> !client.lock(b()).inspect().waiters().isEmpty());

        fixture().interruptLast();

        assertThatThrownBy(() -> Await.get(waiting)).hasCauseInstanceOf(InterruptedException.class);
        Await.until("a is free", () -> isFree(client, a()));
        taken.release();
    }

    @Test
    @DetectsKnownFault("U20")
    void oppositeOrdersOfNamesNeverDeadlock() throws Exception {
        fixture().requiresManyWrites();
        List<CompletableFuture<Integer>> workers = new ArrayList<>();
        int[] inside = {0};
        for (String who : List.of("x", "y")) {
            Client client = fixture().client(who);
            MultiLock one = client.locker().all(a(), b());
            MultiLock other = client.locker().all(b(), a());
            workers.add(fixture().start(() -> takeOften(who.equals("x") ? one : other, 100, inside)));
        }

        for (CompletableFuture<Integer> worker : workers) {
            assertThat(Await.get(worker, Duration.ofSeconds(60))).isEqualTo(100);
        }
        assertThat(inside[0]).isEqualTo(200);
    }

    private static int takeOften(MultiLock lock, int times, int[] inside) throws InterruptedException {
        for (int i = 0; i < times; i++) {
            MultiHold hold = take(lock);
            hold.check();
            inside[0]++;
            hold.release();
        }
        return times;
    }

    @Test
    void losingOneIsLosingAll() throws Exception {
        Client client = fixture().client("x");
        MultiHold hold = take(both(client));

        fixture().client("admin").lock(a()).breakHolds("stuck");

        assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.BROKEN);
        assertThat(hold.isValid()).isFalse();
        Hold one = hold.holds().getFirst();
        assertThat(one.release()).isEqualTo(Release.ALREADY_LOST);
        assertThatThrownBy(one::check).isInstanceOf(LockLostException.class);
        assertThat(hold.release()).isEqualTo(Release.ALREADY_LOST);
        Await.until("b is free as well", () -> isFree(client, b()));
    }

    @Test
    void oneMayBeReleasedAlone() throws Exception {
        Client client = fixture().client("x");
        MultiHold hold = take(both(client));

        assertThat(hold.holds().get(1).release()).isEqualTo(Release.RELEASED);

        assertThat(client.lock(a()).tryAcquire()).isEmpty();
        assertThat(client.lock(b()).tryAcquire()).get().satisfies(Hold::close);
        hold.close();
    }

    @Test
    void closingOneReleasesOnlyThatOne() throws Exception {
        Client client = fixture().client("x");
        try (MultiHold hold = take(both(client))) {
            hold.holds().get(1).close();

            assertThat(client.lock(a()).tryAcquire()).isEmpty();
            assertThat(client.lock(b()).tryAcquire()).get().satisfies(Hold::close);
        }
    }

    @Test
    void noNameAtAllIsRefused() {
        Client client = fixture().client("x");

        assertThatIllegalArgumentException().isThrownBy(() -> client.locker().all());
    }
}
