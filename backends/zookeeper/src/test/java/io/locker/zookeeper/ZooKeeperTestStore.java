package io.locker.zookeeper;

import static io.locker.api.AcquireOptions.within;
import static io.locker.testsupport.Failures.REFUSED_LOGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.Hold;
import io.locker.api.NotPermittedException;
import io.locker.spi.BackendProvider;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.StoreSubject;
import io.locker.testkit.contract.LockSubject;
import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testsupport.server.TestCluster;
import io.locker.testsupport.server.TestServers;
import io.locker.testsupport.server.ZooKeeperLaunchConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.AbstractThrowableAssert;

/** One test's own root path on a server. */
final class ZooKeeperTestStore implements StoreSubject {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String url;
    private final ZooKeeperConnection console;
    private final String path = "/tests/" + UUID.randomUUID();

    ZooKeeperTestStore(String url) {
        this.url = url;
        console = new ZooKeeperConnection(
                ZooKeeperAddress.of(BackendUri.parse(url), null), Await.SOON, TimeSource.system());
    }

    static ZooKeeperTestStore shared() {
        return new ZooKeeperTestStore(
                TestServers.shared(ZooKeeperLaunchConfig.PLAIN).url());
    }

    String path() {
        return path;
    }

    String address() {
        return url + path;
    }

    static StoreBackend open(String address, Duration timeout) {
        return (StoreBackend) new ZooKeeperBackendProvider()
                .open(new BackendProvider.OpenRequest(BackendUri.parse(address), timeout, TimeSource.system()));
    }

    @Override
    public StoreBackend open() {
        return open(address(), TIMEOUT);
    }

    /** Takes a lock as a user does, and hands it to a waiter. */
    static void takeTurns(String address) throws Exception {
        LockerOptions patient =
                LockerOptions.defaults().withLease(Duration.ofMinutes(1)).withRequestTimeout(Await.SOON);
        try (Locker one = Locker.open(address, patient);
                Locker other = Locker.open(address, patient)) {
            Hold first = one.lock("a").acquire(within(Await.SOON));
            Future<Hold> second = other.lock("a").acquireAsync(within(Await.SOON));
            Await.until("a waiter", () -> !one.lock("a").inspect().waiters().isEmpty());
            first.close();
            assertThat(Await.get(second).token()).isGreaterThan(first.token());
        }
    }

    static void assertNotPermitted(String address, String sentence) {
        assertLastingFailure(address, sentence).is(REFUSED_LOGIN).hasCauseInstanceOf(NotPermittedException.class);
    }

    static void assertRefusedForGood(String address, String sentence) {
        assertLastingFailure(address, sentence)
                .isNot(REFUSED_LOGIN)
                .matches(e -> !(e.getCause() instanceof NotPermittedException));
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertLastingFailure(
            String address, String sentence) {
        return assertThatThrownBy(() -> open(address, Await.SOON))
                .hasMessageContaining(sentence)
                .hasMessageNotContaining("secret")
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse());
    }

    @Override
    public void pass(Duration time) {
        Await.letPass(time);
    }

    LockSubject lockSubject() {
        return new StoreLockSubject(options -> open(address(), options.requestTimeout())) {
            @Override
            public Optional<String> address() {
                return Optional.of(ZooKeeperTestStore.this.address());
            }

            @Override
            public Optional<List<String>> leftovers() {
                return Optional.of(ZooKeeperTestStore.this.leftovers());
            }

            @Override
            public void close() {
                ZooKeeperTestStore.this.close();
            }
        };
    }

    static TestCluster startCluster(int size) {
        return new TestCluster(
                ZooKeeperLaunchConfig.ensemble(size, ZooKeeperLaunchConfig.PLAIN.javaOptions()),
                ZooKeeperLaunchConfig::leads);
    }

    /** Returns a plain ZooKeeper client for inspecting the server. */
    ZooKeeper client() {
        return console.client(console.deadline());
    }

    /** All znodes of locks, sessions and wake-ups. */
    List<String> leftovers() {
        List<Op> lists = Stream.of("/locks", "/sessions", "/wake")
                .map(parent -> Op.getChildren(path + parent))
                .toList();
        return console.read(lists, console.deadline()).stream()
                .filter(OpResult.GetChildrenResult.class::isInstance)
                .flatMap(found -> ((OpResult.GetChildrenResult) found).getChildren().stream())
                .toList();
    }

    @Override
    public void close() {
        console.close();
    }
}
