package io.locker.versioned;

import static io.locker.versioned.VersionedScene.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.locker.api.BackendUnavailableException;
import io.locker.api.NotPermittedException;
import io.locker.internal.setup.NotSetUp;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.ChangeFeed;
import io.locker.spi.Check;
import io.locker.spi.Checkup;
import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.spi.ServerClock;
import io.locker.spi.StoreBackend;
import io.locker.spi.TimeSource;
import io.locker.spi.VersionedStore;
import io.locker.testkit.DetectsKnownFault;
import io.locker.testkit.ForwardingVersionedStore;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import io.locker.testsupport.versioned.MemoryVersionedServer.Feature;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Opening and examining a versioned store. */
final class VersionedOpeningTest {
    private final VersionedScene scene = new VersionedScene(Feature.CLOCK, Feature.FEED);

    /** A condition that a server ignores, and how the adapter describes that. */
    enum Ignored {
        CREATE("created a key that already existed"),
        UPDATE("accepted a write with an outdated version"),
        DELETE("accepted a delete with an outdated version"),
        UPDATE_OF_DELETED_KEY("accepted a write with the version of a deleted key");

        final String fault;

        Ignored(String fault) {
            this.fault = fault;
        }
    }

    @ParameterizedTest
    @EnumSource(Ignored.class)
    @DetectsKnownFault("A18")
    void aServerThatIgnoresAConditionIsRefused(Ignored condition) {
        VersionedStore store = ignoring(condition);

        assertThatThrownBy(() -> scene.open(store))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.mayPass()).isFalse())
                .hasMessageContainingAll("does not enforce conditional writes", condition.fault, "host")
                .hasMessageNotContaining("secret");

        assertThat(scene.server.items()).isEmpty();
        assertThatThrownBy(() -> store.get("f", Duration.ofSeconds(1))).hasMessageContaining("closed");
        assertThat(examine(ignoring(condition)))
                .filteredOn(result -> result.check() == Check.EXCLUSION && result.status() == Status.FINDING)
                .singleElement()
                .satisfies(result -> assertThat(result.detail()).contains(condition.fault));
    }

    @Test
    void openExistingRefusesAStoreThatNoClientHasOpened() {
        assertThatThrownBy(() -> VersionedBackend.openExisting(scene.connect(), scene.request))
                .matches(NotSetUp::caused);

        assertThat(scene.server.items()).isEmpty();
    }

    @Test
    void aUserWhoMayOnlyReadCanInspectLocks() {
        StoreBackend dead = scene.openWithSession("dead", VersionedScene.LEASE);
        VersionedScene.write(dead, NAME, "held");
        dead.close();
        scene.time.advance(Duration.ofMinutes(1));

        try (StoreBackend reader = VersionedBackend.openExisting(readOnly(), scene.request)) {
            assertThat(reader.names("", "", 10)).containsExactly(NAME);
            assertThat(reader.read(NAME).document()).isEqualTo("held");
            assertThat(reader.sessions().findExpired(Set.of("dead"))).contains(Set.of("dead"));
        }
    }

    @Test
    void openExistingTestsTheServerBeforeItsFirstWrite() {
        scene.open().close();

        try (StoreBackend tool = VersionedBackend.openExisting(ignoring(Ignored.DELETE), scene.request)) {
            assertThatThrownBy(() -> VersionedScene.write(tool, NAME, "held"))
                    .hasMessageContaining(Ignored.DELETE.fault);
        }

        assertThat(scene.server.items()).containsOnlyKeys("f");
    }

    @Test
    void aServerThatDoesNotReportItsTimeIsRefused() {
        ServerClock unfed = new ServerClock(scene.time, Duration.ZERO);
        VersionedStore store = new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<ServerClock> clock() {
                return Optional.of(unfed);
            }
        };

        assertThat(findings(store)).containsExactly(Check.CLOCK);
        assertThatThrownBy(() -> scene.open(store)).hasMessageContaining("has not reported its time");
    }

    @Test
    void aHealthyServerPassesAllSharedChecks() {
        assertThat(examine(new MemoryVersionedServer(TimeSource.system(), Feature.CLOCK, Feature.FEED)
                        .connect(TimeSource.system())))
                .extracting(Result::check, Result::status)
                .containsExactly(
                        tuple(Check.RIGHTS, Status.SOUND),
                        tuple(Check.WAKE_UPS, Status.SOUND),
                        tuple(Check.CLOCK, Status.SOUND),
                        tuple(Check.EXCLUSION, Status.SOUND));
    }

    @Test
    void missingPermissionsAndAWrongClockAreReported() {
        scene.server.jump(Duration.ofHours(1));

        assertThat(findings(readOnly())).containsExactly(Check.RIGHTS, Check.CLOCK);
    }

    @Test
    void aSilentFeedIsAFinding() {
        VersionedStore silent = new ForwardingVersionedStore(new VersionedScene().connect()) {
            @Override
            public Optional<ChangeFeed> changeFeed() {
                return Optional.of((subscriber, listener) -> () -> {});
            }
        };

        assertThat(findings(silent)).containsExactly(Check.WAKE_UPS);
        assertThat(silent.list("s", "", 1, Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void aLateFeedIsAFindingOnlyIfItDoesNotConnect() {
        assertThat(findings(withLateFeed(false))).containsExactly(Check.WAKE_UPS);
        assertThat(findings(withLateFeed(true))).isEmpty();
    }

    private static VersionedStore withLateFeed(boolean connects) {
        ChangeFeed late = new ChangeFeed() {
            @Override
            public Subscription subscribe(String subscriber, Listener listener) {
                if (connects) {
                    listener.gap();
                }
                return () -> {};
            }

            @Override
            public boolean isLate() {
                return true;
            }
        };
        return new ForwardingVersionedStore(new VersionedScene().connect()) {
            @Override
            public Optional<ChangeFeed> changeFeed() {
                return Optional.of(late);
            }
        };
    }

    private List<Check> findings(VersionedStore store) {
        return examine(store).stream()
                .filter(result -> result.status() == Status.FINDING)
                .map(Result::check)
                .toList();
    }

    /** Examines a store on a clock on which every wait ends at once. */
    private List<Result> examine(VersionedStore store) {
        TimeSource impatient = new TimeSource() {
            @Override
            public long nanos() {
                return 0;
            }

            @Override
            public Timer at(long atNanos, Runnable task) {
                task.run();
                return () -> {};
            }
        };
        Checkup checkup = new Checkup(Clock.systemUTC());
        VersionedBackend.examine(
                store, new OpenRequest(scene.request.uri(), Duration.ofSeconds(5), impatient), checkup);
        return checkup.results();
    }

    private VersionedStore readOnly() {
        return new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<String> put(Put put, Duration timeout) {
                throw new NotPermittedException("The user may only read.", null);
            }

            @Override
            public boolean delete(String key, String version, Duration timeout) {
                throw new NotPermittedException("The user may only read.", null);
            }
        };
    }

    private VersionedStore ignoring(Ignored ignored) {
        return new ForwardingVersionedStore(scene.connect()) {
            @Override
            public Optional<String> put(Put put, Duration timeout) {
                String current = get(put.key(), timeout).map(Item::version).orElse(null);
                Ignored condition = put.expectedVersion() == null
                        ? Ignored.CREATE
                        : current == null ? Ignored.UPDATE_OF_DELETED_KEY : Ignored.UPDATE;
                return super.put(
                        condition == ignored ? new Put(put.key(), current, put.value(), Set.of()) : put, timeout);
            }

            @Override
            public boolean delete(String key, String version, Duration timeout) {
                String current = get(key, timeout).map(Item::version).orElse(version);
                return super.delete(key, ignored == Ignored.DELETE ? current : version, timeout);
            }
        };
    }
}
