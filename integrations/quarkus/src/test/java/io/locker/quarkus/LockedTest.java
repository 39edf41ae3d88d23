package io.locker.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.api.LockMode;
import io.locker.api.LockTimeoutException;
import io.locker.api.NotPermittedException;
import io.locker.test.TestLocker;
import io.locker.testkit.Await;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The interceptor with a real transaction manager. */
final class LockedTest {
    private static final Callable<?> NEVER = () -> {
        throw new AssertionError("The method has run.");
    };

    private final TestLocker test = new TestLocker();
    private final Calls calls = new Calls(Bean.class, test.locker(), Map.of("locker.wait-time", "0s"));

    static class Bean {
        @Locked("order/{id}")
        void byId(long id) {}

        @Locked("order")
        Object plain() {
            return "";
        }

        @Locked(value = "order", waitTime = "1h")
        void patient() {}

        @Locked("order")
        @Transactional
        void transactional() {}

        @Locked("order")
        @Transactional(Transactional.TxType.REQUIRES_NEW)
        void requiresNew() {}

        @Locked(value = "order", joinTransaction = true)
        @Transactional
        void joining() {}

        @Locked(value = "order", mode = LockMode.SHARED)
        void shared() {}

        @Locked(value = "order", onBusy = OnBusy.SKIP)
        Optional<String> skipping() {
            return Optional.empty();
        }

        @Locked(value = "order", holdAtLeast = "1h", maxHold = "2h")
        void job() {}

        @Locked(all = "order/{ids}", joinTransaction = true)
        void several(long[] ids) {}
    }

    @AfterEach
    void close() throws Exception {
        if (Narayana.MANAGER.getTransaction() != null) {
            Narayana.MANAGER.rollback();
        }
        test.close();
    }

    private static void onCompletion(Runnable before, IntConsumer after) throws Exception {
        Narayana.MANAGER.getTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                before.run();
            }

            @Override
            public void afterCompletion(int status) {
                after.accept(status);
            }
        });
    }

    @Test
    void theMethodRunsUnderTheLockThatItsArgumentNames() throws Exception {
        Object result = calls.call(
                "byId",
                () -> {
                    assertThat(calls.holds.get("order/7")).isSameAs(calls.holds.get());
                    assertThat(calls.holds.get().token())
                            .isEqualTo(test.locker()
                                    .lock("order/7")
                                    .inspect()
                                    .holders()
                                    .get(0)
                                    .token());
                    return "result";
                },
                7L);

        assertThat(result).isEqualTo("result");
        assertThat(test.isLocked("order/7")).isFalse();
        assertThatThrownBy(calls.holds::get).hasMessage("The thread is not inside a @Locked method.");
    }

    @Test
    void aMethodWithSeveralLocksMustNameTheHoldThatItWants() throws Exception {
        Callable<?> asksForBoth = () -> {
            assertThat(calls.call("byId", () -> calls.holds.get().name().value(), 1L))
                    .isEqualTo("order/1");
            return assertThatThrownBy(calls.holds::get).hasMessageContaining("several locks");
        };

        calls.call("plain", () -> {
            calls.call("several", asksForBoth, new long[] {1, 2});
            calls.call("several", asksForBoth, new long[0]);
            return assertThat(calls.holds.get().name().value()).isEqualTo("order");
        });
    }

    @Test
    void theCallersTransactionKeepsAllLocksOfACall() throws Exception {
        calls.inNewTransaction(() -> {
            calls.call("several", () -> "first", new long[] {1, 2});
            calls.call("several", () -> "second", new long[] {2, 3});
            return assertThat(List.of("order/1", "order/2", "order/3")).allMatch(test::isLocked);
        });

        assertThat(List.of("order/1", "order/2", "order/3")).noneMatch(test::isLocked);
    }

    @Test
    void aFailurePassesThroughAndReleasesTheLock() {
        IOException failure = new IOException();

        assertThatThrownBy(() -> calls.call("transactional", () -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertThatThrownBy(() -> calls.call("transactional", NEVER)).isInstanceOf(AssertionError.class);

        assertThat(test.isLocked("order")).isFalse();
    }

    @Test
    void theLockIsHeldUntilTheTransactionHasCommitted() throws Exception {
        CompletableFuture<Boolean> lockedAfterCommit = new CompletableFuture<>();

        calls.call("transactional", () -> {
            onCompletion(() -> {}, status -> lockedAfterCommit.complete(test.isLocked("order")));
            return null;
        });

        assertThat(lockedAfterCommit).isCompletedWithValue(true);
        assertThat(test.isLocked("order")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noTransactionCommitsAfterAKnownLoss(boolean byAnnotation) {
        CompletableFuture<Integer> outcome = new CompletableFuture<>();
        Callable<?> work = () -> {
            onCompletion(() -> {}, outcome::complete);
            test.breakLock("order");
            return Await.loss(calls.holds.get());
        };

        assertThatThrownBy(() -> calls.call(
                        byAnnotation ? "transactional" : "plain",
                        byAnnotation ? work : () -> calls.inNewTransaction(work)))
                .isInstanceOf(LockLostException.class);

        assertThat(outcome).isCompletedWithValue(Status.STATUS_ROLLEDBACK);
    }

    @Test
    void aLockLostExceptionCarriesTheMethodsResult() {
        assertThatThrownBy(() -> calls.call("plain", () -> {
                    test.breakLock("order");
                    return "result";
                }))
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.result()).isEqualTo("result"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "transactional"})
    void aCallInsideAnOlderTransactionIsRefused(String method) {
        assertThatThrownBy(() -> calls.inNewTransaction(() -> calls.call(method, NEVER)))
                .hasMessageStartingWith("The caller's transaction began before the lock")
                .hasMessageEndingWith("Bean." + method);

        assertThat(test.isLocked("order")).isFalse();
    }

    @Test
    void aNewTransactionReleasesTheLockBeforeTheOuterOneEnds() throws Exception {
        calls.inNewTransaction(() -> {
            calls.call("requiresNew", () -> null);
            return assertThat(test.isLocked("order")).isFalse();
        });
    }

    @Test
    void aJoinedTransactionKeepsTheLockForItsLaterCalls() throws Exception {
        calls.inNewTransaction(() -> {
            Object first = calls.call("joining", calls.holds::get);
            assertThat(test.isLocked("order")).isTrue();
            return assertThat(calls.call("joining", calls.holds::get)).isSameAs(first);
        });

        assertThat(test.isLocked("order")).isFalse();
    }

    @Test
    void joiningAnOlderTransactionGetsOneWarning() throws Exception {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(Locked.class.getName());
        logger.setFilter(record -> !record.getMessage().contains(".joining") || warnings.add(record.getMessage()));
        try {
            calls.call("joining", () -> null);
            assertThat(warnings).isEmpty();
            calls.inNewTransaction(() -> calls.call("joining", () -> null));
            calls.inNewTransaction(() -> calls.call("joining", () -> null));
        } finally {
            logger.setFilter(null);
        }
        assertThat(warnings).singleElement().asString().contains("began before its lock");
    }

    @Test
    void aJoinedTransactionRollsBackAfterALaterLoss() {
        assertThatThrownBy(() -> calls.inNewTransaction(() -> {
                    Hold hold = (Hold) Objects.requireNonNull(calls.call("joining", calls.holds::get));
                    test.breakLock("order");
                    return Await.loss(hold);
                }))
                .isInstanceOf(RollbackException.class);
    }

    @Test
    void aTransactionResumedOnAnotherThreadKeepsItsLock() throws Exception {
        Narayana.MANAGER.begin();
        calls.call("joining", () -> null);
        Transaction moved = Narayana.MANAGER.suspend();

        assertThatThrownBy(() -> calls.call("plain", NEVER)).isInstanceOf(LockTimeoutException.class);

        onThread("worker", () -> {
            Narayana.MANAGER.resume(moved);
            Narayana.MANAGER.commit();
            return null;
        });
        assertThat(test.isLocked("order")).isFalse();
    }

    @Test
    void aTimedOutTransactionLeavesTheLockToTheRunningMethod() throws Exception {
        calls.call("plain", () -> {
            assertThatThrownBy(() -> calls.inNewTransaction(() -> {
                        Transaction transaction = Narayana.MANAGER.getTransaction();
                        return onThread("reaper", () -> {
                            transaction.rollback();
                            return null;
                        });
                    }))
                    .isInstanceOf(RollbackException.class);
            return assertThat(test.isLocked("order")).isTrue();
        });

        assertThat(test.isLocked("order")).isFalse();
    }

    @Test
    void aNestedCallSharesTheHold() throws Exception {
        calls.call("transactional", () -> {
            assertThat(calls.call("shared", calls.holds::get)).isSameAs(calls.holds.get());
            return assertThat(test.isLocked("order")).isTrue();
        });
    }

    @Test
    void aNestedCallInAStrongerModeIsRefused() {
        assertThatThrownBy(() -> calls.call("shared", () -> calls.call("plain", NEVER)))
                .hasMessageContaining("held=SHARED wanted=EXCLUSIVE");

        assertThat(test.isLocked("order")).isFalse();
    }

    @Test
    void theMethodCannotReleaseItsHold() throws Exception {
        calls.call("plain", () -> {
            Hold hold = calls.holds.get();
            hold.close();
            assertThatThrownBy(hold::release).isInstanceOf(NotPermittedException.class);
            assertThatThrownBy(() -> hold.downgrade(LockMode.SHARED)).isInstanceOf(NotPermittedException.class);
            return assertThat(test.isLocked("order")).isTrue();
        });
    }

    @Test
    void aBusyLockFailsOrSkipsTheCall() throws Exception {
        test.holdElsewhere("order");

        assertThatThrownBy(() -> calls.call("plain", NEVER)).isInstanceOf(LockTimeoutException.class);
        assertThat(calls.call("skipping", NEVER)).isEqualTo(Optional.empty());
    }

    @Test
    void aTimeoutInsideTheMethodIsNotTreatedAsASkip() {
        test.holdElsewhere("order/7");

        assertThatThrownBy(() -> calls.call("skipping", () -> calls.call("byId", NEVER, 7L)))
                .isInstanceOf(LockTimeoutException.class);
    }

    @Test
    void aJobKeepsItsLockForTheMinimumTime() throws Exception {
        calls.call("job", () -> null);

        assertThat(calls.call("skipping", NEVER)).isEqualTo(Optional.empty());
        test.advance(Duration.ofMinutes(61));
        assertThat(calls.call("patient", () -> "ran")).isEqualTo("ran");
    }

    @Test
    void anInterruptEndsTheWaitAndStaysPending() {
        test.holdElsewhere("order");
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> calls.call("patient", NEVER)).isInstanceOf(CancellationException.class);

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aCallOnAnEventLoopIsRefused() {
        assertThatThrownBy(() -> onThread("vert.x-eventloop-thread-0", () -> calls.call("plain", NEVER)))
                .hasMessageContaining("would block the event loop");
    }

    @Test
    void aReturnedFutureIsRefusedUnlessTheMethodDeclaresIt() {
        assertThatThrownBy(() -> calls.call("plain", CompletableFuture::new))
                .hasMessageStartingWith("The method is asynchronous");

        assertThat(test.isLocked("order")).isFalse();
    }

    private static Object onThread(String name, Callable<Object> task) throws Exception {
        FutureTask<Object> result = new FutureTask<>(task);
        new Thread(result, name).start();
        return Await.get(result);
    }
}
