package io.locker.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.redis.support.RedisConsole;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.spi.Swap;
import io.locker.spi.Swap.Taken;
import io.locker.testkit.Await;
import io.locker.testkit.WakeRecorder;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a wake-up carries the record of its swap. */
final class RedisSignedWakeUpTest {
    private static final LockName NAME = new LockName("orders/42");
    private static final NewSession WAITER = new NewSession("waiter", Duration.ofMinutes(5), "holder");

    private final RedisTestStore place = RedisTestStore.shared();
    private final StoreBackend store = place.open();
    private final RedisConsole console = place.console();
    private final WakeRecorder woken = new WakeRecorder();

    @BeforeEach
    void openSession() {
        store.sessions().open(WAITER, woken);
    }

    @AfterEach
    void close() {
        console.close();
        store.close();
        place.clear();
    }

    @Test
    void aShortRecordIsCarried() {
        swapAndWake("held");

        assertThat(woken.carried()).hasSize(1);
    }

    @Test
    void aLongRecordIsNotCarried() {
        swapAndWake("x".repeat(3_990));

        assertThat(woken.carried()).isEmpty();
    }

    @Test
    void aSessionOfAnOlderClientGetsNoRecord() {
        console.ask("SET", key("s:waiter"), "300000 holder", "KEEPTTL");

        swapAndWake("held");

        assertThat(woken.carried()).isEmpty();
    }

    @Test
    void aRecordWithAWrongSignatureIsOnlyAHint() {
        console.ask("PUBLISH", key("w:waiter"), NAME + "\n5 7 4:held\n" + "0".repeat(40));

        Await.until("the wake-up", () -> woken.heard(NAME));
        assertThat(woken.carried()).isEmpty();
    }

    private void swapAndWake(String document) {
        store.compareAndSet(new Swap(NAME, 0, document, Taken.NOTHING, Set.of("waiter")));
        Await.until("the wake-up", () -> woken.heard(NAME));
    }

    private String key(String suffix) {
        return "{" + place.prefix() + "}:" + suffix;
    }
}
