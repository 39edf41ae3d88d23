package io.locker;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.AcquireOptions;
import io.locker.api.ClaimObserver;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.Loss;
import io.locker.api.Ticket;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LockObserverTest {
    private final VirtualTime time = new VirtualTime();

    @AutoClose
    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withTime(time).withLease(ofDays(1)));

    private final DistributedLock lock = locker.lock("orders/42");
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    private record Recorder(String template, BlockingQueue<String> events) implements ClaimObserver {
        @Override
        public void granted(Duration waited, boolean handedOver) {
            events.add(template + (handedOver ? " handed over " : " granted ") + waited.toSeconds());
        }

        @Override
        public void notGranted(Duration waited, Outcome outcome) {
            events.add(template + " " + outcome);
        }

        @Override
        public void released(Duration held) {
            events.add(template + " released " + held.toSeconds());
        }

        @Override
        public void lost(Duration held, Loss.Reason reason) {
            events.add(template + " lost " + reason);
        }
    }

    @BeforeEach
    void observeBehindAnObserverThatFails() {
        locker.addObserver((template, mode) -> {
            throw new IllegalStateException("planted");
        });
        locker.addObserver((template, mode) -> new Recorder(template, events));
    }

    private static AcquireOptions as(String template) {
        return AcquireOptions.defaults().nameTemplate(template);
    }

    private void hears(String... expected) throws InterruptedException {
        List<String> heard = new ArrayList<>();
        while (heard.size() < expected.length) {
            heard.add(events.take());
        }
        assertThat(heard).containsExactlyInAnyOrder(expected);
    }

    @Test
    void isNotifiedOfWaitAndHoldTimes() throws Exception {
        Hold first = lock.acquire(as("a"));
        hears("a granted 0");
        Ticket second = lock.takeTicket(as("b"));
        time.advance(ofSeconds(3));
        first.close();
        hears("a released 3", "b granted 3");
        second.close();
    }

    @Test
    void isNotifiedOfAHandOverInsideTheProcess() throws Exception {
        Hold first = lock.acquire(as("a"));
        Thread second = new Thread(new FutureTask<>(() -> lock.acquire(as("b")).release()));
        second.start();
        while (Arrays.stream(second.getStackTrace())
                .noneMatch(frame -> frame.getMethodName().equals("awaitHold"))) {
            second.join(1);
        }
        first.close();
        hears("a granted 0", "a released 0", "b handed over 0", "b released 0");
    }

    @Test
    void isToldWhyAClaimWasNotGranted() throws Exception {
        Hold hold = lock.acquire(as("a"));
        assertThat(lock.tryAcquire(as("b"))).isEmpty();
        lock.takeTicket(as("c")).close();
        hears("a granted 0", "b BUSY", "c CANCELLED");
        lock.takeTicket(as("d").waitAtMost(ofSeconds(2)));
        time.advance(ofSeconds(3));
        hears("d TIMEOUT");
        lock.takeTicket(as("e"));
        locker.close();
        hears("a lost CLOSED", "e ERROR");
        hold.close();
    }

    @Test
    void isNotifiedOnceOfTheEndOfEachHold() throws Exception {
        Hold broken = lock.acquire(as("a"));
        lock.breakHolds("test");
        broken.close();
        Hold upgraded = lock.update().acquire(as("b")).upgrade();
        upgraded.close();
        upgraded.close();
        lock.acquire(as("c")).close();
        hears("a granted 0", "a lost BROKEN", "b granted 0", "b released 0", "c granted 0", "c released 0");
    }

    @Test
    @Tag("slow")
    void aStuckObserverMissesClaimsButBlocksNoCaller() throws Exception {
        CompletableFuture<Boolean> goOn = new CompletableFuture<>();
        AtomicInteger claims = new AtomicInteger();
        locker.addObserver((template, mode) -> {
            claims.incrementAndGet();
            return new ClaimObserver() {
                @Override
                public void granted(Duration waited, boolean handedOver) {
                    goOn.join();
                }
            };
        });
        for (int i = 0; i < 50_100; i++) {
            lock.acquire().close();
        }
        goOn.complete(true);
        assertThat(claims.get()).isBetween(50_000, 50_010);
    }
}
