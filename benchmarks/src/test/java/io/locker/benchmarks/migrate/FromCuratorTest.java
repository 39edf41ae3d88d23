package io.locker.benchmarks.migrate;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock.LockedAction;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the snippets of the guide "From Curator", with both libraries on one ZooKeeper. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class FromCuratorTest {
    private static final LockerOptions PATIENT =
            LockerOptions.defaults().withLease(ofMinutes(5)).withRequestTimeout(ofMinutes(1));

    private final TestServer server = TestServers.own(ZooKeeperLaunchConfig.PLAIN);
    private final CuratorFramework curator =
            CuratorFrameworkFactory.newClient("127.0.0.1:" + server.port(), new ExponentialBackoffRetry(1_000, 3));
    private final Locker locker = Locker.open(server.url(), PATIENT);
    private final Locker secondClient = Locker.open(server.url(), PATIENT);

    @BeforeAll
    void connect() throws InterruptedException {
        curator.start();
        curator.blockUntilConnected();
    }

    @AfterAll
    void close() {
        secondClient.close();
        locker.close();
        curator.close();
        server.close();
    }

    private void withBothLocks(LockedAction<Exception> work) throws Exception {
        // region curator-both
        InterProcessMutex old = new InterProcessMutex(curator, "/locks/orders/42");
        old.acquire(); // excludes the instances that use only Curator
        try {
            locker.lock("orders/42").run(work); // excludes those that use only Locker
        } finally {
            old.release();
        }
        // endregion
    }

    private boolean curatorGetsTheLock() throws Exception {
        InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/orders/42");
        boolean acquired = mutex.acquire(0, TimeUnit.SECONDS);
        if (acquired) {
            mutex.release();
        }
        return acquired;
    }

    private boolean lockerGetsTheLock() {
        Optional<Hold> hold = secondClient.lock("orders/42").tryAcquire();
        hold.ifPresent(Hold::close);
        return hold.isPresent();
    }

    private List<Boolean> tryBothLibraries() throws Exception {
        return List.of(curatorGetsTheLock(), lockerGetsTheLock());
    }

    @Test
    void bothLibrariesAreExcludedDuringTheWork() throws Exception {
        List<Boolean> during = new ArrayList<>();

        withBothLocks(hold -> during.addAll(tryBothLibraries()));

        assertThat(during).containsExactly(false, false);
        assertThat(tryBothLibraries()).containsExactly(true, true);
    }

    @Test
    void lockerAloneDoesNotExcludeCurator() throws Exception {
        List<Boolean> during = locker.lock("orders/42").supply(hold -> tryBothLibraries());

        assertThat(during).containsExactly(true, false);
    }

    @Test
    void failedWorkReleasesBothLocks() throws Exception {
        IOException failure = new IOException("planted by the test");

        assertThatThrownBy(() -> withBothLocks(hold -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(tryBothLibraries()).containsExactly(true, true);
    }

    @Test
    void aLossDuringTheWorkIsReported() {
        assertThatThrownBy(() ->
                        withBothLocks(hold -> secondClient.lock("orders/42").breakHolds("a test")))
                .isInstanceOf(LockLostException.class);
    }
}
