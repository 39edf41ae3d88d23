package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.Loss;
import io.locker.internal.work.WorkRunner.Verdict;
import io.locker.memory.MemoryBackendProvider;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.testkit.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class VerdictTest {
    private final LockerOptions options = LockerOptions.defaults();
    private final StoreBackend store = (StoreBackend) new MemoryBackendProvider()
            .open(new BackendProvider.OpenRequest(
                    BackendUri.parse("memory:"), options.requestTimeout(), options.time()));

    @AutoClose
    private final Locker locker = Locker.using(store, options);

    @Test
    void aSessionThatTheStoreLostDuringTheWorkIsReported() throws Exception {
        Hold hold = locker.lock("a").acquire();
        store.sessions().close(hold.session());
        Verdict check = Verdict.atEndOfWork(List.of(hold));
        assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.EXPIRED);
        assertThat(check.failureOf("done", null)).containsInstanceOf(LockLostException.class);
    }

    @Test
    void aHoldThatRunsOutAfterTheWorkIsNotReported() throws Exception {
        Hold hold = locker.lock("a").acquire();
        hold.extend(Duration.ofSeconds(3), Duration.ZERO);
        Verdict check = Verdict.atEndOfWork(List.of(hold));
        assertThat(Await.get(hold.lost()).reason()).isEqualTo(Loss.Reason.EXPIRED);
        assertThat(check.failureOf("done", null)).isEmpty();
    }
}
