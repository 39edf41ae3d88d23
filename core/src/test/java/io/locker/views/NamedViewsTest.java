package io.locker.views;

import static io.locker.api.AcquireOptions.defaults;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.LostMonitorException;
import io.locker.api.ReentrantDistributedLock;
import io.locker.api.Waiting;
import io.locker.memory.VirtualTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the locks that a {@link Locker} looks up by name add to the contract of the views. */
final class NamedViewsTest {
    private final VirtualTime time = new VirtualTime();

    @AutoClose
    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withTime(time).withLease(ofHours(1)));

    private final List<Function<AcquireOptions, ReentrantDistributedLock>> lookups = List.of(
            options -> locker.reentrantLock("a", options),
            options -> locker.readWriteLock("a", options).writeLock(),
            options -> locker.readWriteLock("a", options).readLock());

    @Test
    void theOptionsOfTheFirstEntryApply() {
        for (var lookup : lookups) {
            assertThat(lookup.apply(defaults().maxHold(ofSeconds(10))).tryLock())
                    .isTrue();
            assertThat(lookup.apply(defaults().maxHold(ofSeconds(1))).tryLock()).isTrue();
            ReentrantDistributedLock plain = lookup.apply(defaults());

            time.advance(ofSeconds(9));
            assertThat(plain.isValid()).isTrue();
            time.advance(ofSeconds(2));

            assertThatThrownBy(plain::tryLock).hasMessageContainingAll("unlock()", "missingUnlocks=2", "EXPIRED");
            plain.unlock();
            assertThatThrownBy(plain::unlock).isInstanceOf(LostMonitorException.class);
            locker.lock("a").breakHolds("The next lookup must not depend on the release in the background.");
        }
    }

    @Test
    void optionsThatALockCannotHonorAreRefusedAtTheLookup() {
        List<AcquireOptions> wrong = List.of(
                AcquireOptions.within(ofSeconds(1)),
                defaults().waiting(Waiting.poll(ofSeconds(1))),
                defaults().maxHold(ofSeconds(1)).holdAtLeast(ofSeconds(2)));
        for (var lookup : lookups) {
            wrong.forEach(options -> assertThatIllegalArgumentException()
                    .isThrownBy(() -> assertThat(lookup.apply(options)).isNull()));
        }
    }

    @Test
    void theReentrantLockIsTheWriteLock() {
        assertThat(locker.reentrantLock("a").tryLock()).isTrue();
        assertThat(locker.readWriteLock("a").writeLock().getHoldCount()).isOne();
        assertThat(locker.readWriteLock("a").readLock().isHeldByCurrentThread()).isFalse();
        assertThat(locker.readWriteLock("b").writeLock().getHoldCount()).isZero();

        locker.readWriteLock("a").writeLock().unlock();

        assertThat(locker.lock("a").inspect().isFree()).isTrue();
    }

    @Test
    void eachReaderHasAHoldOfItsOwn() {
        ReentrantDistributedLock read = locker.readWriteLock("a").readLock();
        assertThat(read.tryLock()).isTrue();
        assertThat(CompletableFuture.supplyAsync(read::tryLock, task -> new Thread(task).start())
                        .join())
                .isTrue();
        assertThat(read.getHoldCount()).isOne();

        read.unlock();

        assertThat(locker.reentrantLock("a").tryLock()).isFalse();
    }

    @Test
    void onlyHeldNamesTakeMemory() {
        for (var lookup : lookups) {
            ReentrantDistributedLock lock = lookup.apply(defaults().purpose("count"));
            assertOwners(lock, 0);
            assertThat(lock.tryLock()).isTrue();
            assertOwners(lock, 1);
            lock.unlock();
            assertOwners(lock, 0);

            assertThat(lock.tryLock()).isTrue();
            locker.lock("a").breakHolds("test");
            assertThatThrownBy(lock::unlock).isInstanceOf(LostMonitorException.class);
            assertOwners(lock, 0);
        }
    }

    private static void assertOwners(ReentrantDistributedLock lock, int count) {
        assertThat(lock).extracting("entries", InstanceOfAssertFactories.MAP).hasSize(count);
    }
}
