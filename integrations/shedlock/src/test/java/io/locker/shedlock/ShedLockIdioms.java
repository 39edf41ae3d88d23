package io.locker.shedlock;

import static io.locker.api.AcquireOptions.defaults;
import static io.locker.testsupport.migration.Form.Trait.EXPIRES;
import static io.locker.testsupport.migration.Situation.LOST;
import static io.locker.testsupport.migration.Situation.PAST_ITS_LEASE;
import static io.locker.testsupport.migration.Situation.RE_ENTERED;
import static java.time.Duration.ZERO;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.shedlock.JobApplication.WithLocked;
import io.locker.shedlock.JobApplication.WithLockedJob;
import io.locker.shedlock.JobApplication.WithSchedulerLock;
import io.locker.testsupport.migration.Call;
import io.locker.testsupport.migration.Form;
import io.locker.testsupport.migration.Idiom;
import io.locker.testsupport.migration.Idiom.Difference;
import io.locker.testsupport.migration.Rival;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.LockProvider;

/**
 * Each idiom of the page about ShedLock, in its old form and as the page translates it.
 *
 * @param withLongLease the application of most calls
 * @param withShortLease the application of the calls that outlast their lease
 * @param oldRival another process on ShedLock's table
 * @param newRival another process on Locker's store
 */
record ShedLockIdioms(JobApplication withLongLease, JobApplication withShortLease, Rival oldRival, Rival newRival) {
    private static final String THROWS = "LockLostException";
    private static final Difference HOLD_IS_NOT_REENTRANT =
            new Difference("Re-entry", "inner call", "ran", "refused", List.of(RE_ENTERED));
    private static final Difference LOSS_IS_REPORTED = new Difference("Loss", "call", "ran", THROWS, List.of(LOST));
    private static final Difference EXPIRY_IS_REPORTED =
            new Difference("Loss", "call", "ran", THROWS, List.of(PAST_ITS_LEASE));
    private static final Difference LOCK_IS_RENEWED =
            new Difference("A long job", "during", "free", "taken", List.of(PAST_ITS_LEASE));

    List<Idiom> all() {
        return Stream.of(holds(), providers(), annotations())
                .flatMap(List::stream)
                .toList();
    }

    private List<Idiom> holds() {
        return List.of(
                new Idiom(
                                "executeWithLock",
                                theirs(call -> executed(table(call), call, ZERO), EXPIRES),
                                ours(call -> held(call, defaults().maxHold(call.lease()), hold -> {}), EXPIRES))
                        .follows("`executeWithLock", "`lockAtMostFor`", "`LockAssert")
                        .except(HOLD_IS_NOT_REENTRANT, LOSS_IS_REPORTED, EXPIRY_IS_REPORTED),
                new Idiom(
                                "lockAtLeastFor",
                                theirs(call -> executed(table(call), call, call.lease()), EXPIRES),
                                ours(
                                        call -> held(
                                                call,
                                                defaults().maxHold(call.lease()).holdAtLeast(call.lease()),
                                                hold -> {}),
                                        EXPIRES))
                        .follows("`lockAtLeastFor`")
                        .except(HOLD_IS_NOT_REENTRANT, LOSS_IS_REPORTED, EXPIRY_IS_REPORTED),
                new Idiom(
                                "LockExtender",
                                theirs(call -> executed(table(call), extended(call), ZERO)),
                                ours(call -> held(
                                        call,
                                        defaults().maxHold(call.lease()),
                                        hold -> hold.extend(Call.LONG_LEASE, ZERO))))
                        .follows("`LockExtender`")
                        .except(HOLD_IS_NOT_REENTRANT, LOSS_IS_REPORTED),
                new Idiom(
                                "KeepAliveLockProvider",
                                theirs(call -> executed(application(call).keepAlive(), call, ZERO)),
                                ours(call -> held(call, defaults(), hold -> {})))
                        .except(HOLD_IS_NOT_REENTRANT, LOSS_IS_REPORTED));
    }

    /** Whoever changes only the provider sees no difference. */
    private List<Idiom> providers() {
        Function<Call, LockProvider> ours = call -> new LockerLockProvider(locker(call));
        return List.of(
                new Idiom(
                        "the provider",
                        theirs(call -> executed(table(call), call, ZERO), EXPIRES),
                        ours(call -> executed(ours.apply(call), call, ZERO), EXPIRES)),
                new Idiom(
                        "the provider with lockAtLeastFor",
                        theirs(call -> executed(table(call), call, call.lease()), EXPIRES),
                        ours(call -> executed(ours.apply(call), call, call.lease()), EXPIRES)),
                new Idiom(
                        "the provider with LockExtender",
                        theirs(call -> executed(table(call), extended(call), ZERO)),
                        ours(call -> executed(ours.apply(call), extended(call), ZERO))));
    }

    private List<Idiom> annotations() {
        return List.of(
                new Idiom(
                                "@LockedJob, called directly",
                                theirs(
                                        call -> application(call)
                                                .run(WithSchedulerLock.class, call, WithSchedulerLock::run),
                                        EXPIRES),
                                ours(call -> application(call).run(WithLockedJob.class, call, WithLockedJob::run)))
                        .except(LOSS_IS_REPORTED, LOCK_IS_RENEWED),
                new Idiom(
                                "@Locked with holdAtLeast",
                                theirs(
                                        call -> application(call)
                                                .run(WithSchedulerLock.class, call, WithSchedulerLock::runSpaced),
                                        EXPIRES),
                                ours(call -> application(call)
                                        .run(WithLocked.class, call, job -> job.runSpaced(call.name()))))
                        .except(LOSS_IS_REPORTED, LOCK_IS_RENEWED));
    }

    private static boolean executed(LockProvider provider, Call call, Duration atLeast) throws Exception {
        LockConfiguration job = new LockConfiguration(Instant.now(), call.name(), call.lease(), atLeast);
        try {
            return new DefaultLockingTaskExecutor(provider)
                    .executeWithLock(
                            () -> {
                                call.run();
                                LockAssert.assertLocked();
                                return true;
                            },
                            job)
                    .wasExecuted();
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    private static Call extended(Call call) {
        return new Call(call.name(), call.lease(), call.patience(), token -> {
            LockExtender.extendActiveLock(Call.LONG_LEASE, ZERO);
            call.run();
        });
    }

    private boolean held(Call call, AcquireOptions options, Consumer<Hold> first) throws Exception {
        Optional<Hold> mine = locker(call).lock(call.name()).tryAcquire(options);
        if (mine.isPresent()) {
            try (Hold hold = mine.get()) {
                first.accept(hold);
                call.run();
                hold.check();
            }
        }
        return mine.isPresent();
    }

    private Form theirs(Form.Code code, Form.Trait... traits) {
        return Form.of(oldRival, code, traits);
    }

    private Form ours(Form.Code code, Form.Trait... traits) {
        return Form.of(newRival, code, traits);
    }

    private JobApplication application(Call call) {
        return call.choose(withLongLease, withShortLease);
    }

    private LockProvider table(Call call) {
        return application(call).table();
    }

    private Locker locker(Call call) {
        return application(call).locker();
    }
}
