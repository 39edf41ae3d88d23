package io.locker.benchmarks.migrate;

import static io.locker.api.AcquireOptions.defaults;
import static io.locker.testsupport.migration.Form.Trait.EXPIRES;
import static io.locker.testsupport.migration.Situation.LOST;
import static io.locker.testsupport.migration.Situation.PAST_ITS_LEASE;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.benchmarks.migrate.RedissonIdioms.Clients;
import io.locker.testsupport.migration.Call;
import io.locker.testsupport.migration.Form;
import io.locker.testsupport.migration.Idiom;
import io.locker.testsupport.migration.Idiom.Difference;
import io.locker.testsupport.migration.Rival;
import java.util.List;
import java.util.Optional;
import org.redisson.api.RPermitExpirableSemaphore;
import org.redisson.api.RSemaphore;
import org.redisson.api.RedissonClient;

/**
 * Redisson's semaphores with one permit, and their translations. The old forms do not wait, because Redisson throws if
 * a wait ends before its subscription is ready.
 */
record RedissonSemaphoreIdioms(Clients<RedissonClient> redisson, Clients<Locker> locker) {

    List<Idiom> all() {
        Rival plain = new Rival(
                name -> {
                    RSemaphore semaphore = semaphore(redisson.rival(), name);
                    return semaphore.tryAcquire() ? Optional.of(semaphore::release) : Optional.empty();
                },
                name -> redisson.rival().getKeys().delete(name));
        Rival expirable = new Rival(
                name -> {
                    RPermitExpirableSemaphore semaphore = expirable(redisson.rival(), name);
                    return Optional.ofNullable(semaphore.tryAcquire()).map(id -> () -> semaphore.release(id));
                },
                name -> expirable(redisson.rival(), name).delete());
        Rival ours = Rival.onLocker(name -> locker.rival().semaphore(name, 1).tryAcquire(1), locker.withLongLease());
        return List.of(
                new Idiom(
                                "getSemaphore",
                                Form.of(plain, this::withPermitOfRedisson),
                                Form.of(ours, call -> withPermit(call, defaults())))
                        .follows("`getSemaphore`"),
                new Idiom(
                                "getPermitExpirableSemaphore",
                                Form.of(expirable, this::withExpirablePermit, EXPIRES),
                                Form.of(
                                        ours,
                                        call -> withPermit(call, defaults().maxHold(call.lease())),
                                        EXPIRES))
                        .except(new Difference(
                                "Loss", "call", "RedisException", "ran", List.of(PAST_ITS_LEASE, LOST))));
    }

    private static RSemaphore semaphore(RedissonClient client, String name) {
        RSemaphore semaphore = client.getSemaphore(name);
        semaphore.trySetPermits(1);
        return semaphore;
    }

    private static RPermitExpirableSemaphore expirable(RedissonClient client, String name) {
        RPermitExpirableSemaphore semaphore = client.getPermitExpirableSemaphore(name);
        semaphore.trySetPermits(1);
        return semaphore;
    }

    private boolean withPermitOfRedisson(Call call) throws Exception {
        RSemaphore semaphore = semaphore(redisson.of(call), call.name());
        if (!semaphore.tryAcquire()) {
            return false;
        }
        try {
            return call.run();
        } finally {
            semaphore.release();
        }
    }

    private boolean withExpirablePermit(Call call) throws Exception {
        RPermitExpirableSemaphore semaphore = expirable(redisson.of(call), call.name());
        String id = semaphore.tryAcquire(0, call.lease().toMillis(), MILLISECONDS);
        if (id == null) {
            return false;
        }
        try {
            return call.run();
        } finally {
            semaphore.release(id);
        }
    }

    private boolean withPermit(Call call, AcquireOptions options) throws Exception {
        Hold permit;
        try {
            permit = locker.of(call).semaphore(call.name(), 1).acquire(1, options.waitAtMost(call.patience()));
        } catch (LockTimeoutException busy) {
            return false;
        }
        try (permit) {
            return call.run();
        }
    }
}
