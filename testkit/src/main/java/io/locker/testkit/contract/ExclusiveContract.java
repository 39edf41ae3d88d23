package io.locker.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.Release;
import io.locker.testkit.Await;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.check.TokenOrder;
import io.locker.testkit.contract.LockSubject.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One holder at a time: granting, tokens, release, names. */
abstract class ExclusiveContract extends ContractPart {

    @Test
    void aFreeLockIsGrantedAtOnce() throws Exception {
        Client client = fixture().client("a");

        Hold hold = lockOf(client).tryAcquire().orElseThrow();

        assertThat(hold.isValid()).isTrue();
        assertThat(hold.name().value()).isEqualTo(fixture().name());
        assertThat(hold.mode()).isEqualTo(LockMode.EXCLUSIVE);
        assertThat(hold.remaining()).isBetween(Duration.ofMillis(1), ContractFixture.LONG_LEASE);
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void aTakenLockIsGrantedToNobodyElse() throws Exception {
        Client holder = fixture().client("a");
        Client other = fixture().client("b");
        Hold hold = take(holder);

        assertThat(lockOf(other).tryAcquire()).isEmpty();
        assertThat(lockOf(holder).tryAcquire()).isEmpty();
        hold.close();

        assertThat(lockOf(other).tryAcquire()).get().extracting(Hold::release).isEqualTo(Release.RELEASED);
    }

    @Test
    void aReleasedLockGoesToTheNextWaiter() throws Exception {
        Client holder = fixture().client("a");
        Client waiter = fixture().client("b");
        Hold hold = take(holder);
        CompletableFuture<Hold> turn = queueUp(waiter, 0);
        assertThat(turn).isNotDone();

        hold.release();

        assertThat(Await.get(turn).release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault("U2")
    void aLaterGrantHasAGreaterToken() throws Exception {
        List<Client> clients = List.of(fixture().client("a"), fixture().client("b"));
        List<Long> tokens = new ArrayList<>();

        for (int i = 0; i < 40; i++) {
            Hold hold = take(clients.get(i % 3 == 0 ? 0 : 1));
            tokens.add(hold.token().value());
            hold.release();
        }

        assertThat(TokenOrder.increasing(tokens)).isEmpty();
    }

    @Test
    @DetectsKnownFault({"B2", "I3"})
    void tokensKeepRisingAfterTheLockWasDeleted() throws Exception {
        Client client = fixture().client("a");
        Hold before = take(client);
        before.release();
        Await.until(
                "the lock is forgotten",
                () -> client.locker().names(fixture().name(), "", 1).isEmpty());

        Hold after = take(fixture().client("b"));

        assertThat(after.token()).isGreaterThan(before.token());
        after.release();
    }

    @Test
    @DetectsKnownFault({"B1", "C9"})
    void tokensKeepRisingAfterAllClientsHaveClosed() throws Exception {
        Client first = fixture().client("a");
        Hold before = take(first);
        first.locker().close();

        Hold after = take(fixture().client("b"));

        assertThat(after.token()).isGreaterThan(before.token());
        after.release();
    }

    @Test
    @DetectsKnownFault({"B4", "I2"})
    void aHoldKeepsItsTokenForEver() throws Exception {
        Client first = fixture().client("a");
        Hold hold = take(first);
        long token = hold.token().value();
        hold.release();
        Hold next = take(fixture().client("b"));

        assertThat(hold.token().value())
                .isEqualTo(token)
                .isNotEqualTo(next.token().value());
        next.release();
        assertThat(next.token().value()).isGreaterThan(token);
    }

    @Test
    void aReleasedHoldIsInvalid() throws Exception {
        Hold hold = take(fixture().client("a"));
        hold.release();

        assertThat(hold.isValid()).isFalse();
        assertThat(hold.remaining()).isZero();
        assertThat(hold.lost()).isNotDone();
        assertThatThrownBy(hold::check).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aSecondReleaseChangesNothing() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);
        hold.release();
        Hold next = take(client);

        assertThat(hold.release()).isEqualTo(Release.RELEASED);
        hold.close();

        assertThat(next.isValid()).isTrue();
        assertThat(lockOf(fixture().client("b")).tryAcquire()).isEmpty();
        assertThat(next.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault({"D4", "U6"})
    void anotherThreadMayRelease() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);

        Release release = Await.get(fixture().start(hold::release));

        assertThat(release).isEqualTo(Release.RELEASED);
        assertThat(lockOf(client).tryAcquire()).get().extracting(Hold::release).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault({"D4", "U6"})
    void aChainOfFuturesMayHoldAndRelease() throws Exception {
        Client client = fixture().client("a");

        Release release = Await.get(lockOf(client)
                .acquireAsync()
                .thenApplyAsync(hold -> {
                    hold.check();
                    return hold;
                })
                .thenApplyAsync(Hold::release));

        assertThat(release).isEqualTo(Release.RELEASED);
    }

    @Test
    @DetectsKnownFault("U6")
    @Tag("each-java")
    void virtualThreadsHoldLikeAnyOther() throws Exception {
        fixture().requiresManyWrites();
        ThreadFactory virtual = Thread.ofVirtual().factory();
        DistributedLock lock = lockOf(fixture().client("a"));
        int[] counter = {0};
        List<CompletableFuture<Integer>> outcomes = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            CompletableFuture<Integer> outcome = new CompletableFuture<>();
            outcomes.add(outcome);
            virtual.newThread(() -> {
                        try (Hold hold = take(lock)) {
                            hold.check();
                            outcome.complete(++counter[0]);
                        } catch (InterruptedException | RuntimeException e) {
                            outcome.completeExceptionally(e);
                        }
                    })
                    .start();
        }

        for (CompletableFuture<Integer> outcome : outcomes) {
            Await.get(outcome);
        }
        assertThat(counter[0]).isEqualTo(200);
    }

    @Test
    @DetectsKnownFault("U6")
    void aThreadThatTakesTwiceIsTwoHolders() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);

        Optional<Hold> again = lockOf(client).tryAcquire();

        assertThat(again).isEmpty();
        hold.release();
    }

    @Test
    void writesBeforeAReleaseAreVisibleToTheNextHolder() throws Exception {
        fixture().requiresManyWrites();
        DistributedLock lock = lockOf(fixture().client("a"));
        int[] counter = {0};
        List<CompletableFuture<Integer>> threads = new ArrayList<>();
        for (int thread = 0; thread < 4; thread++) {
            threads.add(fixture().start(() -> {
                for (int i = 0; i < 100; i++) {
                    Hold hold = take(lock);
                    counter[0]++;
                    hold.release();
                }
                return 0;
            }));
        }

        for (CompletableFuture<Integer> thread : threads) {
            Await.get(thread, Duration.ofSeconds(60));
        }

        assertThat(counter[0]).isEqualTo(400);
    }

    @Test
    @DetectsKnownFault("U17")
    void aClientThatClosesFreesItsLocksAtOnce() throws Exception {
        Client leaver = fixture().client("a");
        Client waiter = fixture().client("b");
        Hold hold = take(leaver);
        CompletableFuture<Hold> turn = queueUp(waiter, 0);

        leaver.locker().close();

        Await.get(turn, ContractFixture.LONG_LEASE.dividedBy(2)).release();
        assertThat(hold.isValid()).isFalse();
    }

    @Test
    @DetectsKnownFault({"D5", "U24"})
    void namesThatLookAlikeAreDifferentLocks() throws Exception {
        Client client = fixture().client("a");
        String base = fixture().name();
        List<String> names = List.of(
                base + "/Aa",
                base + "/BB",
                base + "/aa",
                base + "/a a",
                base + "/a%20a",
                base + "/a+a",
                base + "/*",
                base + "/%",
                base + "/_",
                base + "/..",
                base + "//",
                base + "/'\"`;--",
                base + "/{x}",
                base + "/\u00e4",
                base + "/a\u0308",
                base + "/\u0430",
                base + "/\ud83d\udd12");
        List<Hold> holds = new ArrayList<>();

        for (String name : names) {
            holds.add(client.lock(name).tryAcquire().orElseThrow(() -> new AssertionError("shared: " + name)));
        }
        holds.getFirst().release();

        assertThat(holds.subList(1, holds.size())).allMatch(Hold::isValid);
        Client other = fixture().client("b");
        for (String name : names.subList(1, names.size())) {
            assertThat(other.lock(name).tryAcquire()).as(name).isEmpty();
        }
        holds.forEach(Hold::close);
    }

    @Test
    @DetectsKnownFault("D6")
    void manyLockObjectsDoNotEvictAHold() throws Exception {
        Client client = fixture().client("a");
        Hold hold = take(client);

        for (int i = 0; i < 100_000; i++) {
            assertThat(client.lock(fixture().name() + "/" + i).mode()).isEqualTo(LockMode.EXCLUSIVE);
        }

        assertThat(hold.isValid()).isTrue();
        assertThat(lockOf(client).tryAcquire()).isEmpty();
        assertThat(hold.release()).isEqualTo(Release.RELEASED);
    }

    @Test
    void invalidNamesAreRefused() {
        Client client = fixture().client("a");

        for (String name : List.of("", " ", " a", "a ", "a\nb", "\ud83d", "x".repeat(256))) {
            assertThatIllegalArgumentException()
                    .as("name of %d characters", name.length())
                    .isThrownBy(() -> client.lock(name))
                    .withMessageStartingWith("A lock name");
        }
    }
}
