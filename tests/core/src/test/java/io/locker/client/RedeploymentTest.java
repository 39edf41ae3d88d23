package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spi.TimeSource;
import io.locker.testkit.Await;
import io.locker.testkit.process.ApplicationClassLoader;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** An application server loads an application anew at each deployment, and has to forget the one before. */
class RedeploymentTest {

    @Test
    void leavesNothingInMemoryOnceAllClientsAreClosed() throws Exception {
        WeakReference<ClassLoader> deployed = deployAndRemove();

        Await.until("the classes are gone", () -> {
            System.gc();
            return deployed.get() == null;
        });
    }

    /** The thread of the timers, and all classes with it, would live until the last of them. */
    @Test
    void leavesNoTimerOnceAClientIsClosed() throws Exception {
        TimerSet timers = new TimerSet();

        try (Locker client =
                Locker.open("memory:timers", LockerOptions.defaults().withTime(timers))) {
            client.lock("orders/42").acquire().close();
            assertThat(timers.pending).isNotEmpty();
        }

        assertThat(timers.pending).isEmpty();
    }

    /** The clock of the machine, and which of its timers neither ran nor were cancelled. */
    private static final class TimerSet implements TimeSource {
        private final Set<Object> pending = ConcurrentHashMap.newKeySet();

        @Override
        public long nanos() {
            return TimeSource.system().nanos();
        }

        @Override
        public Timer at(long atNanos, Runnable task) {
            Object id = new Object();
            pending.add(id);
            Timer timer = TimeSource.system().at(atNanos, () -> {
                pending.remove(id);
                task.run();
            });
            return () -> {
                pending.remove(id);
                timer.cancel();
            };
        }
    }

    private static WeakReference<ClassLoader> deployAndRemove() throws Exception {
        try (ApplicationClassLoader application = ApplicationClassLoader.create()) {
            try (AutoCloseable client = application.open("memory:")) {
                Object lock = client.getClass().getMethod("lock", String.class).invoke(client, "orders/42");
                Object hold = application
                        .loadClass("io.locker.api.DistributedLock")
                        .getMethod("acquire")
                        .invoke(lock);
                ((AutoCloseable) hold).close();
            }
            return new WeakReference<>(application);
        }
    }
}
