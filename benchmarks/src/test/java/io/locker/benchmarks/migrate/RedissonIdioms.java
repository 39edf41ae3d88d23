package io.locker.benchmarks.migrate;

import static io.locker.api.AcquireOptions.defaults;
import static io.locker.api.AcquireOptions.within;
import static io.locker.testsupport.migration.Form.Trait.EXPIRES;
import static io.locker.testsupport.migration.Form.Trait.WAITS;
import static io.locker.testsupport.migration.Situation.LOST;
import static io.locker.testsupport.migration.Situation.PAST_ITS_LEASE;
import static io.locker.testsupport.migration.Situation.RE_ENTERED;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.api.MultiHold;
import io.locker.api.ReentrantDistributedLock;
import io.locker.api.Waiting;
import io.locker.testsupport.migration.Call;
import io.locker.testsupport.migration.Form;
import io.locker.testsupport.migration.Idiom;
import io.locker.testsupport.migration.Idiom.Difference;
import io.locker.testsupport.migration.Rival;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

/** The idioms of the page about Redisson, each in its old form and as the page translates it. */
@SuppressWarnings("LockNotBeforeTry") // the helpers of this class unlock
record RedissonIdioms(Clients<RedissonClient> redisson, Clients<Locker> locker) {
    private static final String NOT_HELD = "IllegalMonitorStateException";
    private static final Difference HOLD_IS_NOT_REENTRANT =
            new Difference("Re-entry", "inner call", "ran", "refused", List.of(RE_ENTERED));
    private static final Difference CLOSE_IS_SILENT = new Difference("Loss", "call", NOT_HELD, "ran", List.of(LOST));

    /** The caller's clients, which differ in their lease or watchdog, and that of another process. */
    record Clients<T>(T withLongLease, T withShortLease, T rival) {
        T of(Call call) {
            return call.choose(withLongLease, withShortLease);
        }

        List<T> all() {
            return List.of(withLongLease, withShortLease, rival);
        }
    }

    List<Idiom> all() {
        List<Idiom> permits = new RedissonSemaphoreIdioms(redisson, locker).all();
        return Stream.of(renewed(), leased(), finallyBlocks(), readersAndWriters(), holds(), permits)
                .flatMap(List::stream)
                .toList();
    }

    private List<Idiom> renewed() {
        Form locks = ours(call -> locked(lock(call), call), WAITS);
        return List.of(
                new Idiom("lock()", theirs(call -> locked(rlock(call), call), WAITS), locks)
                        .follows("`getLock`", "`lock()`", "`lockWatchdogTimeout`", "`forceUnlock()`"),
                new Idiom(
                                "getFairLock",
                                Form.of(
                                        rival(RedissonClient::getFairLock),
                                        call -> locked(redisson.of(call).getFairLock(call.name()), call),
                                        WAITS),
                                locks)
                        .except(new Difference("Loss", "call", "ran", NOT_HELD, List.of(LOST))),
                new Idiom("tryLock()", theirs(call -> tried(rlock(call), call)), ours(call -> tried(lock(call), call))),
                new Idiom(
                                "a lease of -1",
                                theirs(call -> rlock(call).tryLock(patience(call), -1, MILLISECONDS)
                                        && unlocking(rlock(call), call)),
                                ours(call -> lock(call).tryLock(patience(call), MILLISECONDS)
                                        && unlocking(lock(call), call)))
                        .follows("`-1`"),
                new Idiom("lockAndGetToken()", theirs(this::fencedByRedisson, WAITS), ours(this::fenced, WAITS))
                        .follows("`lockAndGetToken()`")
                        .except(new Difference("Token", "inner token", "new", "same", List.of(RE_ENTERED))),
                new Idiom(
                                "skip if isLocked()",
                                theirs(call -> !rlock(call).isLocked() && locked(rlock(call), call)),
                                ours(call -> locker.of(call)
                                                .lock(call.name())
                                                .inspect()
                                                .isFree()
                                        && locked(lock(call), call)))
                        .follows("`isLocked()`"));
    }

    private boolean fencedByRedisson(Call call) throws Exception {
        RFencedLock lock = redisson.of(call).getFencedLock(call.name());
        long token = lock.lockAndGetToken();
        try {
            call.work().run(token);
            return true;
        } finally {
            lock.unlock();
        }
    }

    private boolean fenced(Call call) throws Exception {
        ReentrantDistributedLock lock = lock(call);
        lock.lock();
        try {
            call.work().run(lock.token().value());
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Each unlock has a lookup of its own, as in a utility method {@code unlock(key)}. */
    private List<Idiom> leased() {
        Form.Code lockWithLease = call -> {
            rlock(call).lock(lease(call), MILLISECONDS);
            return unlocking(rlock(call), call);
        };
        Form.Code lockWithMaxHold = call -> {
            limitedLock(call).lock();
            return unlocking(lock(call), call);
        };
        Form.Code lockWithRenewedLease = call ->
                locked(locker.of(call).reentrantLock(call.name(), defaults().lease(call.lease())), call);
        return List.of(
                new Idiom("lock(lease)", theirs(lockWithLease, WAITS, EXPIRES), ours(lockWithMaxHold, WAITS, EXPIRES))
                        .follows("`lock(30, SECONDS)`"),
                new Idiom(
                        "tryLock(wait, lease)",
                        theirs(call -> tryLockWithLease(call) && unlocking(rlock(call), call), EXPIRES),
                        ours(call -> tryLockWithMaxHold(call) && unlocking(lock(call), call), EXPIRES)),
                new Idiom(
                                "a lease as Locker's lease",
                                theirs(lockWithLease, WAITS, EXPIRES),
                                ours(lockWithRenewedLease, WAITS))
                        .except(
                                new Difference("An explicit lease", "during", "free", "taken", List.of(PAST_ITS_LEASE)),
                                new Difference("An explicit lease", "call", NOT_HELD, "ran", List.of(PAST_ITS_LEASE))),
                new Idiom(
                                "a longer lease at re-entry",
                                theirs(call -> tryLockWithLease(call) && prolongedByRedisson(call)),
                                ours(call -> tryLockWithMaxHold(call) && prolonged(call), EXPIRES))
                        .except(
                                new Difference(
                                        "A lease at re-entry", "during", "taken", "free", List.of(PAST_ITS_LEASE)),
                                new Difference(
                                        "A lease at re-entry", "call", "ran", NOT_HELD, List.of(PAST_ITS_LEASE))),
                new Idiom(
                                "a debounce",
                                theirs(
                                        call -> rlock(call).tryLock(0, lease(call), MILLISECONDS) && call.run(),
                                        EXPIRES),
                                ours(this::debounced, EXPIRES))
                        .follows("never unlocked")
                        .except(HOLD_IS_NOT_REENTRANT));
    }

    private boolean tryLockWithLease(Call call) throws InterruptedException {
        return rlock(call).tryLock(patience(call), lease(call), MILLISECONDS);
    }

    private boolean tryLockWithMaxHold(Call call) throws InterruptedException {
        return limitedLock(call).tryLock(patience(call), MILLISECONDS);
    }

    private boolean prolongedByRedisson(Call call) throws Exception {
        RLock inner = rlock(call);
        inner.lock(Call.LONG_LEASE.toMillis(), MILLISECONDS);
        inner.unlock();
        return unlocking(rlock(call), call);
    }

    private boolean prolonged(Call call) throws Exception {
        Lock inner = locker.of(call).reentrantLock(call.name(), defaults().maxHold(Call.LONG_LEASE));
        inner.lock();
        inner.unlock();
        return unlocking(lock(call), call);
    }

    private boolean debounced(Call call) throws Exception {
        Optional<Hold> first =
                locker.of(call).lock(call.name()).tryAcquire(defaults().holdAtLeast(call.lease()));
        first.ifPresent(Hold::close);
        return first.isPresent() && call.run();
    }

    private List<Idiom> finallyBlocks() {
        Form.Code usual = call -> {
            RLock lock = rlock(call);
            try {
                return tryLockWithLease(call) && call.run();
            } finally {
                unlockIf(() -> lock.isLocked() && lock.isHeldByCurrentThread(), lock);
            }
        };
        Form.Code translated = call -> {
            ReentrantDistributedLock lock = lock(call);
            try {
                return tryLockWithMaxHold(call) && call.run();
            } finally {
                unlockIf(lock::isHeldByCurrentThread, lock);
            }
        };
        return List.of(new Idiom("the usual finally", theirs(usual, EXPIRES), ours(translated, EXPIRES))
                .follows("`isHeldByCurrentThread()`")
                .except(new Difference(
                        "`isHeldByCurrentThread()` after a loss",
                        "call",
                        "ran",
                        NOT_HELD,
                        List.of(PAST_ITS_LEASE, LOST))));
    }

    private static void unlockIf(BooleanSupplier condition, Lock lock) {
        if (condition.getAsBoolean()) {
            lock.unlock();
        }
    }

    private List<Idiom> readersAndWriters() {
        Function<Call, ReadWriteLock> old = call -> redisson.of(call).getReadWriteLock(call.name());
        Function<Call, ReadWriteLock> translated = call -> locker.of(call).readWriteLock(call.name());
        Rival writer = rival((client, name) -> client.getReadWriteLock(name).writeLock());
        Rival reader = new Rival(
                rival((client, name) -> client.getReadWriteLock(name).readLock())
                        .tryTake(),
                name -> redisson.rival().getKeys().delete(name));
        Rival oldWriter = thatWakesLateReaders(writer, reader);
        Rival ourReader =
                Rival.onLocker(name -> locker.rival().lock(name).shared().tryAcquire(), locker.withLongLease());
        return List.of(
                new Idiom(
                                "a writer beside a reader",
                                Form.of(reader, byName(old, ReadWriteLock::writeLock), WAITS),
                                Form.of(ourReader, byName(translated, ReadWriteLock::writeLock), WAITS))
                        .follows("`getReadWriteLock`"),
                new Idiom(
                        "a reader beside a writer",
                        Form.of(oldWriter, byName(old, ReadWriteLock::readLock), WAITS),
                        ours(byName(translated, ReadWriteLock::readLock), WAITS)),
                new Idiom(
                        "a reader beside a reader",
                        Form.of(reader, byName(old, ReadWriteLock::readLock)),
                        Form.of(ourReader, byName(translated, ReadWriteLock::readLock))),
                new Idiom(
                        "a reader with a lease",
                        Form.of(oldWriter, this::leasedReaderOfRedisson, WAITS, EXPIRES),
                        ours(this::leasedReader, WAITS, EXPIRES)),
                new Idiom(
                        "a writer that reads",
                        Form.of(reader, writerReads(old), WAITS),
                        Form.of(ourReader, writerReads(translated), WAITS)));
    }

    /**
     * Returns a writer that reads once after each release. Redisson's release of a write lock wakes only the readers
     * that are already parked, so a reader that is about to park sleeps until the lease ends. The release of a read
     * lock leaves a permit for it.
     */
    private static Rival thatWakesLateReaders(Rival writer, Rival reader) {
        return new Rival(
                name -> writer.tryTake().apply(name).map(release -> () -> {
                    release.run();
                    reader.tryTake().apply(name).ifPresent(Runnable::run);
                }),
                reader.breakLock());
    }

    private boolean leasedReaderOfRedisson(Call call) throws Exception {
        redisson.of(call).getReadWriteLock(call.name()).readLock().lock(lease(call), MILLISECONDS);
        return unlocking(redisson.of(call).getReadWriteLock(call.name()).readLock(), call);
    }

    private boolean leasedReader(Call call) throws Exception {
        locker.of(call)
                .readWriteLock(call.name(), defaults().maxHold(call.lease()))
                .readLock()
                .lock();
        return unlocking(locker.of(call).readWriteLock(call.name()).readLock(), call);
    }

    private static Form.Code byName(Function<Call, ReadWriteLock> lookUp, Function<ReadWriteLock, Lock> side) {
        return call -> {
            side.apply(lookUp.apply(call)).lock();
            return unlocking(side.apply(lookUp.apply(call)), call);
        };
    }

    private static Form.Code writerReads(Function<Call, ReadWriteLock> lookUp) {
        return call -> {
            lookUp.apply(call).writeLock().lock();
            try {
                return byName(lookUp, ReadWriteLock::readLock).run(call);
            } finally {
                lookUp.apply(call).writeLock().unlock();
            }
        };
    }

    private List<Idiom> holds() {
        Form.Code spinning = call -> {
            RLock lock = redisson.of(call).getSpinLock(call.name());
            return lock.tryLock(patience(call), MILLISECONDS) && unlocking(lock, call);
        };
        Waiting polling = Waiting.poll(Duration.ofMillis(50));
        return List.of(
                new Idiom(
                                "tryLock(wait, lease) as a Hold",
                                theirs(call -> tryLockWithLease(call) && unlocking(rlock(call), call), EXPIRES),
                                ours(call -> checked(call, defaults().maxHold(call.lease())), EXPIRES))
                        .except(
                                HOLD_IS_NOT_REENTRANT,
                                new Difference(
                                        "Loss", "call", NOT_HELD, "LockLostException", List.of(PAST_ITS_LEASE, LOST))),
                new Idiom(
                                "getSpinLock",
                                theirs(spinning),
                                ours(call -> checked(call, defaults().waiting(polling))))
                        .follows("`RSpinLock`")
                        .except(
                                HOLD_IS_NOT_REENTRANT,
                                new Difference("Loss", "call", NOT_HELD, "LockLostException", List.of(LOST))),
                new Idiom("lockAsync()", theirs(this::asyncByRedisson, WAITS), ours(this::async, WAITS))
                        .follows("`lockAsync()`")
                        .except(
                                HOLD_IS_NOT_REENTRANT,
                                new Difference("Loss", "call", "CompletionException", "ran", List.of(LOST))),
                new Idiom("getMultiLock", theirs(this::bothByRedisson), ours(this::both))
                        .follows("`getMultiLock`")
                        .except(HOLD_IS_NOT_REENTRANT, CLOSE_IS_SILENT));
    }

    private boolean checked(Call call, AcquireOptions options) throws Exception {
        try (Hold hold = locker.of(call).lock(call.name()).acquire(options.waitAtMost(call.patience()))) {
            call.run();
            hold.check();
            return true;
        } catch (LockTimeoutException busy) {
            return false;
        }
    }

    private boolean asyncByRedisson(Call call) throws Exception {
        RLock lock = rlock(call);
        lock.lockAsync().get();
        try {
            return call.run();
        } finally {
            lock.unlockAsync().toCompletableFuture().join();
        }
    }

    private boolean async(Call call) throws Exception {
        Optional<Hold> hold = locker.of(call)
                .lock(call.name())
                .acquireAsync(within(call.patience()))
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> failure.getCause() instanceof LockTimeoutException
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure))
                .get();
        try {
            return hold.isPresent() && call.run();
        } finally {
            hold.ifPresent(held -> held.releaseAsync().join());
        }
    }

    private boolean bothByRedisson(Call call) throws Exception {
        RedissonClient client = redisson.of(call);
        return tried(client.getMultiLock(client.getLock(call.name()), client.getLock(call.name() + "-2")), call);
    }

    private boolean both(Call call) throws Exception {
        Optional<MultiHold> both =
                locker.of(call).all(call.name(), call.name() + "-2").tryAcquire();
        try {
            return both.isPresent() && call.run();
        } finally {
            both.ifPresent(MultiHold::close);
        }
    }

    private Form theirs(Form.Code code, Form.Trait... traits) {
        return Form.of(rival(RedissonClient::getLock), code, traits);
    }

    private Form ours(Form.Code code, Form.Trait... traits) {
        return Form.of(
                Rival.onLocker(name -> locker.rival().lock(name).tryAcquire(), locker.withLongLease()), code, traits);
    }

    private Rival rival(BiFunction<RedissonClient, String, RLock> lookUp) {
        return new Rival(
                name -> {
                    RLock lock = lookUp.apply(redisson.rival(), name);
                    return lock.tryLock() ? Optional.of(lock::unlock) : Optional.empty();
                },
                name -> lookUp.apply(redisson.rival(), name).forceUnlock());
    }

    private RLock rlock(Call call) {
        return redisson.of(call).getLock(call.name());
    }

    private ReentrantDistributedLock lock(Call call) {
        return locker.of(call).reentrantLock(call.name());
    }

    private Lock limitedLock(Call call) {
        return locker.of(call).reentrantLock(call.name(), defaults().maxHold(call.lease()));
    }

    private static long patience(Call call) {
        return call.patience().toMillis();
    }

    private static long lease(Call call) {
        return call.lease().toMillis();
    }

    private static boolean locked(Lock lock, Call call) throws Exception {
        lock.lock();
        return unlocking(lock, call);
    }

    private static boolean tried(Lock lock, Call call) throws Exception {
        return lock.tryLock() && unlocking(lock, call);
    }

    private static boolean unlocking(Lock lock, Call call) throws Exception {
        try {
            return call.run();
        } finally {
            lock.unlock();
        }
    }
}
