package io.locker.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.AcquireOptions;
import io.locker.api.DistributedLock;
import io.locker.api.LostMonitorException;
import io.locker.memory.VirtualTime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("LockNotBeforeTry") // each test has locks of its own
class ReadWriteViewTest {
    @AutoClose
    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withTime(new VirtualTime()));

    private final DistributedLock lock = locker.lock("a");

    /** The ways to get a read-write lock. */
    enum Source {
        KEPT_VIEW,
        LOOKUP_AT_EACH_USE
    }

    private ReadWriteLock from(Source source) {
        if (source == Source.KEPT_VIEW) {
            return lock.asJucReadWriteLock();
        }
        return new ReadWriteLock() {
            @Override
            public Lock readLock() {
                return locker.readWriteLock("a").readLock();
            }

            @Override
            public Lock writeLock() {
                return locker.readWriteLock("a", AcquireOptions.defaults().purpose("write"))
                        .writeLock();
            }
        };
    }

    @ParameterizedTest
    @EnumSource
    void aWriterMayReadAndStaysAWriter(Source source) {
        ReadWriteLock view = from(source);
        view.writeLock().lock();
        assertThat(view.readLock().tryLock()).isTrue();
        view.readLock().unlock();
        assertThat(lock.shared().tryAcquire()).isEmpty();
        assertThatThrownBy(view.readLock()::unlock).isInstanceOf(IllegalMonitorStateException.class);
        view.writeLock().unlock();
        assertThat(lock.inspect().isFree()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aWriterThatKeepsOnlyItsReadLockAdmitsOnlyReaders(Source source) {
        ReadWriteLock view = from(source);
        view.writeLock().lock();
        view.readLock().lock();
        view.writeLock().unlock();
        lock.shared().tryAcquire().orElseThrow().close();
        assertThat(lock.tryAcquire()).isEmpty();
        view.readLock().unlock();
        assertThat(lock.inspect().isFree()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aReaderDoesNotWaitForItself(Source source) throws Exception {
        ReadWriteLock view = from(source);
        view.readLock().lock();
        assertThat(view.writeLock().tryLock()).isFalse();
        assertThat(view.writeLock().tryLock(1, TimeUnit.DAYS)).isFalse();
        assertThatThrownBy(view.writeLock()::lock).hasMessageContaining("unlock the read lock first");
        view.readLock().unlock();
    }

    @ParameterizedTest
    @EnumSource
    void bothLocksReportALoss(Source source) {
        ReadWriteLock view = from(source);
        view.writeLock().lock();
        view.readLock().lock();
        lock.breakHolds("test");
        assertThatThrownBy(view.writeLock()::unlock)
                .isInstanceOf(LostMonitorException.class)
                .hasMessageContaining("missingUnlocks=1");
        assertThatThrownBy(view.readLock()::unlock).isInstanceOf(LostMonitorException.class);
        assertThat(view.writeLock().tryLock()).isTrue();
    }
}
