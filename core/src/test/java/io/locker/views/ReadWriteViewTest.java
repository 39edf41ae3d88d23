package io.locker.views;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.DistributedLock;
import io.locker.api.LostMonitorException;
import io.locker.memory.VirtualTime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@SuppressWarnings("LockNotBeforeTry") // each test has locks of its own
class ReadWriteViewTest {
    @AutoClose
    private final Locker locker =
            Locker.open("memory:", LockerOptions.defaults().withTime(new VirtualTime()));

    private final DistributedLock lock = locker.lock("a");
    private final ReadWriteLock view = lock.asJucReadWriteLock();

    @Test
    void aWriterMayReadAndStaysAWriter() {
        view.writeLock().lock();
        assertThat(view.readLock().tryLock()).isTrue();
        view.readLock().unlock();
        assertThat(lock.shared().tryAcquire()).isEmpty();
        assertThatThrownBy(view.readLock()::unlock).isInstanceOf(IllegalMonitorStateException.class);
        view.writeLock().unlock();
        assertThat(lock.inspect().isFree()).isTrue();
    }

    @Test
    void aWriterThatKeepsOnlyItsReadLockAdmitsOnlyReaders() {
        view.writeLock().lock();
        view.readLock().lock();
        view.writeLock().unlock();
        lock.shared().tryAcquire().orElseThrow().close();
        assertThat(lock.tryAcquire()).isEmpty();
        view.readLock().unlock();
        assertThat(lock.inspect().isFree()).isTrue();
    }

    @Test
    void aReaderDoesNotWaitForItself() throws Exception {
        view.readLock().lock();
        assertThat(view.writeLock().tryLock()).isFalse();
        assertThat(view.writeLock().tryLock(1, TimeUnit.DAYS)).isFalse();
        assertThatThrownBy(view.writeLock()::lock).hasMessageContaining("unlock the read lock first");
        view.readLock().unlock();
    }

    @Test
    void bothLocksReportALoss() {
        view.writeLock().lock();
        view.readLock().lock();
        lock.breakHolds("test");
        assertThatThrownBy(view.writeLock()::unlock).isInstanceOf(LostMonitorException.class);
        assertThatThrownBy(view.readLock()::unlock).isInstanceOf(LostMonitorException.class);
        assertThat(view.writeLock().tryLock()).isTrue();
    }
}
