package io.locker.internal.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.internal.credentials.CredentialFetcher.IfHung;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A source whose Nth call returns N, as soon as the test permits it. */
final class CredentialFetcherTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final VirtualTime time = new VirtualTime();
    private final AtomicInteger calls = new AtomicInteger();
    private final Semaphore permits = new Semaphore(0);
    private final BlockingQueue<Thread> threads = new LinkedBlockingQueue<>();

    private CredentialFetcher<Integer> fetcher(IfHung ifHung) {
        Supplier<Integer> source = () -> {
            int call = calls.incrementAndGet();
            threads.add(Thread.currentThread());
            permits.acquireUninterruptibly();
            return call;
        };
        return new CredentialFetcher<>(source, "The source is late.", ifHung, time);
    }

    private void giveUpOn(CredentialFetcher<Integer> fetcher) {
        assertThatThrownBy(() -> fetcher.get(time.nanos()))
                .hasMessage("The source is late.")
                .matches(CredentialsDelayed::caused);
    }

    private void finishFetch() throws InterruptedException {
        permits.release();
        threads.take().join();
    }

    @Test
    void attemptsShareAFetchAndTheNextOneGetsItsResult() throws InterruptedException {
        CredentialFetcher<Integer> fetcher = fetcher(IfHung.REPLACE);
        giveUpOn(fetcher);
        giveUpOn(fetcher);
        finishFetch();

        assertThat(fetcher.get(time.nanos())).isEqualTo(1);
        permits.release();
        assertThat(fetcher.renew(TIMEOUT)).isEqualTo(2);
    }

    @Test
    void aSlowResultServesUntilTheNextOneOrForAMinute() throws InterruptedException {
        CredentialFetcher<Integer> fetcher = fetcher(IfHung.KEEP);
        giveUpOn(fetcher);
        time.advance(Duration.ofSeconds(7));
        finishFetch();
        assertThat(List.of(fetcher.renew(TIMEOUT), fetcher.renew(TIMEOUT))).containsOnly(1);

        time.advance(Duration.ofSeconds(7));
        assertThat(fetcher.renew(TIMEOUT)).isEqualTo(1);
        time.advance(Duration.ofSeconds(7));
        finishFetch();
        assertThat(fetcher.renew(TIMEOUT)).isEqualTo(2);

        time.advance(Duration.ofSeconds(61));
        giveUpOn(fetcher);
        finishFetch();
    }

    @ParameterizedTest
    @CsvSource({"KEEP, 1", "REPLACE, 2"})
    void aHungFetchIsReplacedOnlyIfTheSourceAllowsIt(IfHung ifHung, int call) throws InterruptedException {
        CredentialFetcher<Integer> fetcher = fetcher(ifHung);
        giveUpOn(fetcher);
        Thread hung = threads.take();
        time.advance(FetchLimit.USUAL);
        giveUpOn(fetcher);

        permits.release(2);
        hung.join();

        assertThat(fetcher.get(time.nanos() + 1)).isEqualTo(call);
    }

    @Test
    void aClientThatOpensGivesUpAtTheLimit() throws InterruptedException {
        CompletableFuture<Void> opening = CompletableFuture.runAsync(
                () -> fetcher(IfHung.KEEP).prefetch(Duration.ZERO), task -> new Thread(task).start());
        Thread hung = threads.take();

        time.advance(FetchLimit.USUAL);

        assertThatThrownBy(opening::join).hasMessageContaining("The source is late.");
        permits.release();
        hung.join();
    }
}
