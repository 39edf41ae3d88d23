package io.locker.driver;

import static io.locker.driver.ObservedStore.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.memory.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

/** A running client whose store fails, or comes back without its data. */
class StoreRecoveryTest {
    private final VirtualTime time = new VirtualTime();
    private final ObservedStore store = new ObservedStore(time);
    private final LockerOptions options =
            LockerOptions.defaults().withTime(time).withKeptLocks(false);

    @Test
    void aClientRefusesRepeatedTokensAndContinuesWhenTheyRise() throws InterruptedException {
        try (Locker locker = Locker.using(store.backend(), options)) {
            long highest = 0;
            for (int i = 0; i < 20; i++) {
                try (Hold hold = locker.lock("job").acquire()) {
                    highest = hold.token().value();
                }
            }
            store.restartEmpty();

            for (String name : List.of("job", "other")) {
                assertThatThrownBy(() -> locker.lock(name).tryAcquire())
                        .isInstanceOf(BackendUnavailableException.class)
                        .hasMessageContaining("tokens have decreased");
            }
            await(() -> store.delegate.names("", "", 10).isEmpty());

            time.advance(Duration.ofMillis(1)); // this store's revisions are at least its time
            try (Hold hold = locker.lock("job").acquire()) {
                assertThat(hold.token().value()).isGreaterThan(highest);
            }
        }
    }

    @Test
    void repeatedFailuresAreLoggedOnceAndSoIsTheRecovery() throws InterruptedException {
        List<String> logged = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("io.locker.sessions");
        logger.setLevel(java.util.logging.Level.INFO);
        logger.setFilter(entry -> !entry.getMessage().contains("holder=recovering") || logged.add(entry.getMessage()));
        try (Locker locker = Locker.using(store.backend(), options.withHolder("recovering"))) {
            store.beforeCall = method -> {
                throw new BackendUnavailableException("The certificate has expired.", null);
            };
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> locker.lock("job").tryAcquire())
                        .isInstanceOf(BackendUnavailableException.class);
            }
            store.beforeCall = method -> {};
            locker.lock("job").acquire().close();

            await(() -> logged.size() >= 2);
            assertThat(logged.get(0)).contains("The certificate has expired.");
            assertThat(logged.get(1)).contains("is responding again");
        } finally {
            logger.setFilter(null);
        }
    }
}
