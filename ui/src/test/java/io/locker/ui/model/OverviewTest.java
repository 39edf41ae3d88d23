package io.locker.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.LockName;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OverviewTest {
    private final Rounds rounds = new Rounds();
    private final FakeSource source = rounds.source;

    @Test
    void locksAreOrderedByWaitThenWaitersThenDeadHoldersThenName() {
        source.set("z-oldest", "a", "b").set("quiet-2", "a").set("quiet-1", "a").set("y-abandoned", "dead");
        rounds.next();
        source.set("one-waiter", "a", "b").set("two-waiters", "a", "b", "c").set("x-dead-waiter", "a", "dead");

        Overview all = rounds.next();

        assertThat(Rounds.names(all.locks()))
                .containsExactly(
                        "z-oldest", "two-waiters", "one-waiter", "y-abandoned", "quiet-1", "quiet-2", "x-dead-waiter");
        assertThat(all.blockedWaiters()).isEqualTo(4);
        assertThat(all.deadHolders()).isEqualTo(1);
    }

    @Test
    void aWaitIsOnlyALowerBoundIfItBeganBeforeTheFirstRead() {
        source.set("a", "holder", "early");
        rounds.next();
        source.set("a", "holder", "early", "late");
        rounds.next();

        List<ObservedLock.Waiter> waiters = rounds.next().locks().get(0).waiters();

        assertThat(waiters).extracting(waiter -> waiter.since().atLeast()).containsExactly(true, false);
        assertThat(waiters)
                .extracting(waiter -> waiter.since().until(rounds.time.nanos()).toSeconds())
                .containsExactly(2L, 1L);
    }

    @Test
    void aWaitersWaitTimeIsNotResetWhenItMovesForward() {
        source.set("a", "first", "second", "third");
        rounds.next();
        source.set("a", new FencingToken(2048), "second", "third", "first");

        assertThat(rounds.next().locks().get(0).waiters())
                .extracting(waiter -> waiter.since().until(rounds.time.nanos()).toSeconds())
                .containsExactly(1L, 0L);
    }

    @ParameterizedTest
    @CsvSource({"ORDERS/, orders/42", "host-w, mail", "Backup, orders/42", "'', mail orders/42", ".*, ''"})
    void aSearchFindsTextInNamesClientsAndPurposes(String text, String found) {
        source.set("orders/42", "s1:nightly backup").set("mail", "s2", "w");

        View view = new View(source, rounds.next(), null, rounds.time.nanos(), List.of());

        List<ObservedLock> matches = view.overview().locks().stream()
                .filter(lock -> new Search(text).matches(lock, view))
                .toList();

        assertThat(String.join(" ", Rounds.names(matches))).isEqualTo(found);
    }

    @Test
    void aWaitStartsAnewIfTheLockChangedHandsDuringAPause() {
        source.set("same", "holder", "waiter").set("other", "first", "second", "third");
        rounds.next();
        rounds.time.advance(Duration.ofSeconds(59));
        source.set("other", new FencingToken(2048), "second", "third");

        assertThat(rounds.next().locks())
                .extracting(lock -> lock.longestWait().orElseThrow().until(rounds.time.nanos()))
                .containsExactly(Duration.ofMinutes(1), Duration.ZERO);
    }

    @Test
    void everyHolderOfALargeSemaphoreCountsAsABlocker() {
        List<String> holders = IntStream.range(0, 30).mapToObj(i -> "h" + i).toList();
        source.semaphore("pool", holders, "w").set("single", "h29", "v");

        List<Blocker> blockers = rounds.next().blockers();

        assertThat(blockers).hasSize(30);
        assertThat(blockers.get(0).client().name()).isEqualTo("host-h29");
        assertThat(blockers.get(0).waitCount()).isEqualTo(2);
    }

    @Test
    void nothingThatARestrictedViewerSeesRevealsAHiddenLock() {
        rounds.next();
        source.set("mine", "a", "b").set("secret", "b", "a").set("secret-2", "dead");
        Overview all = rounds.persisted();

        Overview own = new Overview(all.snapshot(), name -> name.value().equals("mine"));
        View view = new View(source, own, null, rounds.time.nanos(), rounds.timeline.newestFirst());

        assertThat(all.graph().cycles()).hasSize(1);
        assertThat(own.graph().cycles()).isEmpty();
        assertThat(Rounds.names(own.locks())).containsExactly("mine");
        assertThat(own.lock(new LockName("secret"))).isEmpty();
        assertThat(own.scan().read()).isEqualTo(1);
        assertThat(own.deadHolders()).isZero();
        assertThat(own.clients())
                .hasSize(2)
                .allMatch(client -> client.holds().size() + client.waitsFor().size() == 1);
        assertThat(view.events().toString()).contains("mine").doesNotContain("secret");
    }
}
