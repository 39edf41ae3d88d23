package io.locker.jobs;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.BackendUnavailableException;
import io.locker.api.DistributedJob;
import io.locker.api.LockException;
import io.locker.api.LockLostException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.internal.holding.RunningCalls;
import io.locker.jobs.history.Timetable;
import io.locker.jobs.scheduling.JobHost;
import io.locker.jobs.scheduling.JobScheduler;
import io.locker.jobs.scheduling.RunOffer;
import io.locker.jobs.scheduling.ScheduledJob;
import io.locker.memory.MemoryBackendProvider;
import io.locker.memory.VirtualTime;
import io.locker.spi.BackendProvider.OpenRequest;
import io.locker.spi.BackendUri;
import io.locker.spi.StoreBackend;
import io.locker.spi.StoreSessions;
import io.locker.testkit.Await;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Instances that schedule one hourly job through real clients, on virtual time. One request can begin an outage. */
final class JobInstances implements AutoCloseable {
    static final Instant START = Instant.parse("2021-01-01T00:00:00Z");
    static final Duration HOUR = Duration.ofHours(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Set<String> WRITES = Set.of("post", "compareAndSet", "release");

    final VirtualTime time = new VirtualTime();
    final List<Instant> started = new CopyOnWriteArrayList<>();
    final List<Throwable> surprises = new CopyOnWriteArrayList<>();
    final DistributedJob observed;
    volatile boolean holdWasLost;
    private final String address = "memory:" + UUID.randomUUID();
    private final List<Locker> clients = new ArrayList<>();
    private final AtomicInteger openCalls = new AtomicInteger();

    /** Fails the request with the given number, and all others for some time after it. */
    record Fault(int request, boolean takesEffect, Duration outage) {}

    JobInstances() {
        observed = connect(open(), "operator", Duration.ofDays(999)).job("job");
    }

    static Instant hour(int number) {
        return START.plus(HOUR.multipliedBy(number));
    }

    void skipTo(Instant later) {
        time.advance(Duration.between(START.plusNanos(time.nanos()), later));
    }

    private StoreBackend open() {
        return (StoreBackend)
                new MemoryBackendProvider().open(new OpenRequest(BackendUri.parse(address), TIMEOUT, time));
    }

    private Locker connect(StoreBackend store, String holder, Duration lease) {
        Locker client = Locker.using(
                store,
                LockerOptions.defaults()
                        .withTime(time)
                        .withLease(lease)
                        .withRequestTimeout(TIMEOUT)
                        .withHolder(holder));
        clients.add(client);
        return client;
    }

    /** Lets time pass until no instance offers a run, and the condition holds. Time slows down if that takes long. */
    void await(String what, BooleanSupplier condition) {
        BooleanSupplier settled = () -> openCalls.get() == 0 && condition.getAsBoolean();
        for (int step = 0; step < 1_000 && !settled.getAsBoolean(); step++) {
            LockSupport.parkNanos(200_000 + step * 2_000L);
            time.advance(Duration.ofMillis(200));
        }
        Await.until(what, () -> {
            time.advance(Duration.ofMillis(20));
            return settled.getAsBoolean();
        });
    }

    /** Runs a call on a thread of its own after a delay. */
    void call(Duration delay, Callable<?> call) {
        openCalls.incrementAndGet();
        time.at(
                time.nanos() + delay.toNanos(),
                () -> DaemonThreads.start("job-call", () -> {
                    try {
                        Object ignored = call.call();
                    } catch (LockLostException lost) {
                        holdWasLost = true;
                    } catch (LockException expected) {
                        // A scheduler logs this.
                    } catch (Exception e) {
                        surprises.add(e);
                    } finally {
                        openCalls.decrementAndGet();
                    }
                }));
    }

    /** One instance, with its timetable and its scheduler. */
    final class Instance implements Timetable, JobScheduler {
        final ScheduledJob job;
        volatile Optional<Interval> interval = Optional.empty();
        volatile boolean cancelled;
        volatile boolean sharesThreads;
        private final AtomicInteger requests = new AtomicInteger();
        private volatile Fault fault = new Fault(-1, false, Duration.ZERO);
        private volatile long downUntil = -1;

        Instance(Duration lease) {
            Locker client = connect(failing(StoreBackend.class, open()), "instance-" + clients.size(), lease);
            job = new ScheduledJob(
                    LockJob.of(client.job("job")), this, new JobHost(Optional.empty(), "pool", new RunningCalls(time)));
        }

        void plant(Fault planted) {
            requests.set(0);
            fault = planted;
        }

        /** Removes the fault, and returns whether its request was sent. */
        boolean disarm() {
            fault = new Fault(-1, false, Duration.ZERO);
            return downUntil >= 0;
        }

        void tick(int number) {
            schedule(interval.isPresent() ? job.offerInterval(this) : job.offerTick(hour(number), this), Duration.ZERO);
        }

        /**
         * Offers a tick, and slows time until the fault has begun or the call has ended. Otherwise a late thread would
         * time out, or lose to a rival, before it has sent the request that is to fail.
         */
        void tickUpToFault(int number) {
            tick(number);
            Await.until("the fault has begun, or the call has ended", () -> {
                time.advance(Duration.ofMillis(10));
                return downUntil >= 0 || openCalls.get() == 0;
            });
        }

        @Override
        public void schedule(RunOffer offer, Duration delay) {
            call(delay, () -> offer.run(hold -> started.add(offer.tick().orElse(now().truncatedTo(ChronoUnit.HOURS)))));
        }

        @Override
        public boolean sharesThreads() {
            return sharesThreads;
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public Instant now() {
            return START.plusNanos(time.nanos());
        }

        @Override
        public Optional<Instant> timeAfter(Instant after) {
            return interval.isPresent()
                    ? Optional.empty()
                    : Optional.of(after.truncatedTo(ChronoUnit.HOURS).plus(HOUR));
        }

        @Override
        public Optional<Interval> interval() {
            return interval;
        }

        private <T> T failing(Class<T> type, Object target) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
                        try {
                            Object result = send(method.getName(), () -> method.invoke(target, args));
                            return result instanceof StoreSessions ? failing(StoreSessions.class, result) : result;
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    }));
        }

        private @Nullable Object send(String name, Callable<@Nullable Object> request) throws Exception {
            Fault planted = fault;
            boolean counts = WRITES.contains(name) || name.startsWith("read") || name.equals("open");
            if ((counts || name.equals("beat") || name.equals("bury")) && time.nanos() < downUntil) {
                throw new BackendUnavailableException("The test has cut the client off.", null);
            }
            if (!counts || requests.getAndIncrement() != planted.request) {
                return request.call();
            }
            downUntil = time.nanos() + planted.outage.toNanos();
            if (planted.takesEffect) {
                request.call();
            }
            throw WRITES.contains(name)
                    ? new OutcomeUnknownException("The test has dropped a write.", null)
                    : new BackendUnavailableException("The test has dropped a request.", null);
        }
    }

    @Override
    public void close() {
        call(Duration.ZERO, () -> {
            clients.forEach(Locker::close);
            return true;
        });
        await("the clients close", () -> true);
    }
}
