package io.locker.shedlock;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import io.locker.spring.OnBusy;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.testkit.Await;
import io.locker.testsupport.migration.Call;
import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.springframework.beans.BeanUtils;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A Spring application that has both ShedLock's annotation and Locker's, with one lease for all its locks. */
final class JobApplication implements AutoCloseable {
    private static final String LEAP_DAY = "0 0 3 29 2 *";

    /** A scheduled method has no parameters, so the call reaches it through its thread. */
    private static final ThreadLocal<Call> CALL = new ThreadLocal<>();

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, Object> jobs = new ConcurrentHashMap<>();
    private final ExtensibleLockProvider table;
    private final Locker locker;

    @EnableScheduling
    @EnableSchedulerLock(defaultLockAtMostFor = "${lease}")
    static class Configuration {}

    static class WithSchedulerLock {
        @SchedulerLock(name = "#{T(io.locker.shedlock.JobApplication).currentName()}")
        public void run() throws Exception {
            CALL.get().run();
        }

        @SchedulerLock(name = "#{T(io.locker.shedlock.JobApplication).currentName()}", lockAtLeastFor = "${lease}")
        public void runSpaced() throws Exception {
            CALL.get().run();
        }
    }

    static class WithLockedJob {
        private final String name = currentName();

        public String getName() {
            return name;
        }

        @Scheduled(cron = LEAP_DAY)
        @LockedJob(value = "#{name}", onBusy = OnBusy.SKIP)
        public void run() throws Exception {
            CALL.get().run();
        }
    }

    static class WithLocked {
        @Locked(value = "#{#p0}", onBusy = OnBusy.SKIP, holdAtLeast = "${lease}")
        public void runSpaced(String name) throws Exception {
            CALL.get().run();
        }
    }

    interface Method<T> {
        void callOn(T job) throws Exception;
    }

    JobApplication(ExtensibleLockProvider table, String address, Duration lease) {
        this.table = table;
        locker = Locker.open(address, LockerOptions.defaults().withLease(lease).withRequestTimeout(Await.EVENTUALLY));
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("lease", lease.toString())));
        context.registerBean(LockProvider.class, () -> table);
        context.registerBean(Locker.class, () -> locker);
        context.register(Configuration.class, LockerAutoConfiguration.class);
        context.refresh();
    }

    public static String currentName() {
        return CALL.get().name();
    }

    <T> T create(Class<T> type) {
        return context.getAutowireCapableBeanFactory().createBean(type);
    }

    /** Calls a method of the bean for the call's name, and returns whether its body ran. */
    <T> boolean run(Class<T> type, Call call, Method<T> method) throws Exception {
        AtomicBoolean ran = new AtomicBoolean();
        CALL.set(new Call(call.name(), call.lease(), call.patience(), token -> {
            ran.set(true);
            call.run();
        }));
        method.callOn(type.cast(jobs.computeIfAbsent(call.name(), name -> create(type))));
        return ran.get();
    }

    LockProvider table() {
        return table;
    }

    /** The public constructor refuses a lease below 30 s, which no test should wait for. */
    LockProvider keepAlive() throws NoSuchMethodException {
        Constructor<KeepAliveLockProvider> constructor = KeepAliveLockProvider.class.getDeclaredConstructor(
                ExtensibleLockProvider.class, ScheduledExecutorService.class, Duration.class);
        return BeanUtils.instantiateClass(constructor, table, renewals, Duration.ZERO);
    }

    Locker locker() {
        return locker;
    }

    @Override
    public void close() {
        renewals.shutdownNow();
        context.close();
    }
}
