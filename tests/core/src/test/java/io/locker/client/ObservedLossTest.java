package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.ClaimObserver;
import io.locker.api.Hold;
import io.locker.api.LockMode;
import io.locker.api.Loss;
import io.locker.api.MultiHold;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Of which losses an observer hears, and under which template. */
class ObservedLossTest {
    private final String address = "memory:" + UUID.randomUUID();
    private final List<String> losses = new CopyOnWriteArrayList<>();
    private final AtomicInteger granted = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();

    @AutoClose
    private final Locker locker = Locker.open(address);

    @AutoClose
    private final Locker other = Locker.open(address);

    @BeforeEach
    void observe() {
        locker.addObserver((String template, LockMode _) -> new ClaimObserver() {
            @Override
            public void granted(Duration waited, boolean handedOver) {
                granted.incrementAndGet();
            }

            @Override
            public void released(Duration held) {
                ended.incrementAndGet();
            }

            @Override
            public void lost(Duration held, Loss.Reason reason) {
                losses.add(template);
                ended.incrementAndGet();
            }
        });
    }

    private void breakWhenHeld(String name) {
        Await.until(
                "the lock is held", () -> !other.lock(name).inspect().holders().isEmpty());
        other.lock(name).breakHolds("a test");
    }

    @Test
    void aPartThatAWaitingMultiLockLosesIsNoLoss() throws Exception {
        Hold busy = other.lock("b").acquire();
        CompletableFuture<MultiHold> all = locker.all("a", "b").acquireAsync();
        Await.until(
                "the multi-lock waits",
                () -> !other.lock("b").inspect().waiters().isEmpty());
        breakWhenHeld("a");
        Await.until(
                "the client has seen the break",
                () -> locker.lock("a").tryAcquire().map(Hold::release).isPresent());
        busy.close();

        Await.get(all).close();

        Await.until("each grant has ended", () -> granted.get() >= 5 && ended.get() == granted.get());
        assertThat(losses).isEmpty();
    }

    @Test
    void aPartOfAMultiLockThatTheProgramHoldsIsALoss() throws Exception {
        try (MultiHold _ = locker.all("a", "b").acquire()) {
            breakWhenHeld("a");

            Await.until("the observer hears of the loss", () -> losses.size() == 1);
        }
    }

    @Test
    void aLostLeadHasTheNameOfItsElection() {
        locker.election("outbox").join("leader");

        breakWhenHeld("outbox");

        Await.until("the observer hears of the loss", () -> losses.contains("outbox"));
    }

    @Test
    void aLostShardHasAsMuchOfItsGroupsNameAsFits() {
        String group = "g".repeat(199) + "\uD83D\uDD12";
        locker.shards(group, 1).join("member", _ -> new CountDownLatch(1).await());

        breakWhenHeld(group + "/shards/0");

        Await.until("the observer hears of the loss", () -> losses.contains("g".repeat(199)));
    }
}
