package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.OutcomeUnknownException;
import io.locker.client.InterceptedBackend.Kind;
import io.locker.internal.failure.RetryPolicy;
import io.locker.testkit.Await;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A backend throws what it must not, and only once, as after a race. */
@ParameterizedClass
@EnumSource(Kind.class)
final class BackendBugTest {

    private static final Logger LOGGER = Logger.getLogger("io.locker.client.Backend");

    private final InterceptedBackend backend;
    private final DistributedLock lock;
    private final RuntimeException bug = new NullPointerException("a race in the backend");
    private final List<Throwable> logged = new CopyOnWriteArrayList<>();
    private final Handler errors = new Handler() {
        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().equals(Level.SEVERE) && line.getThrown() != null) {
                logged.add(line.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    BackendBugTest(Kind kind) {
        backend = new InterceptedBackend(kind);
        lock = backend.client.lock("a");
        LOGGER.addHandler(errors);
    }

    @AfterEach
    void close() {
        LOGGER.removeHandler(errors);
        backend.close();
    }

    private void throwOnce(Runnable thrower) {
        backend.interceptor = (method, request) -> {
            backend.interceptor = InterceptedBackend.NONE;
            thrower.run();
            return null;
        };
    }

    private void throwBug() {
        throw bug;
    }

    private LockException assertReported(Throwable thrown, Callable<?> call) {
        Throwable failure = catchThrowableOfType(ExecutionException.class, () -> backend.call(call));
        assertThat(failure).rootCause().isSameAs(thrown);
        assertThat(failure).cause().isInstanceOf(LockException.class);
        LockException seen = (LockException) Objects.requireNonNull(failure.getCause());
        assertThat(RetryPolicy.mayPass(seen))
                .as("the failure counts as an outage")
                .isFalse();
        Await.until("the bug is logged", () -> logged.contains(thrown));
        return seen;
    }

    private void assertUsable() throws ExecutionException {
        for (DistributedLock each : List.of(backend.other.lock("a"), lock)) {
            Future<?> turn = InterceptedBackend.start(() -> each.acquire().release());
            backend.awaitWithTime("the lock is granted", turn::isDone);
            Await.get(turn);
        }
    }

    @Test
    void aBugInAWriteEndsAWaitAndTheClaimIsWithdrawn() throws Exception {
        backend.call(() -> lock.acquire().release());
        backend.interceptor = (method, request) -> {
            backend.interceptor = InterceptedBackend.NONE;
            // A log or a service could deliver the grant before the bug is thrown.
            if (method.equals("compareAndSet")) {
                request.call();
            }
            throw bug;
        };

        assertThat(assertReported(bug, lock::acquire)).isInstanceOf(OutcomeUnknownException.class);

        assertUsable();
    }

    @Test
    void anErrorDoesNotLeaveTheLockStuck() throws Exception {
        backend.call(() -> lock.acquire().release());
        Error missing = new NoSuchMethodError("an old driver");
        throwOnce(() -> {
            throw missing;
        });

        assertReported(missing, lock::acquire);

        assertUsable();
    }

    @Test
    void aBugInTheFirstRequestIsNotReportedAsAnOutage() throws Exception {
        throwOnce(this::throwBug);

        assertReported(bug, lock::acquire);

        assertUsable();
    }

    @Test
    void aBugInAnInspectionIsNotReportedAsAnOutage() throws Exception {
        backend.call(() -> lock.acquire().release());
        throwOnce(this::throwBug);

        assertReported(bug, lock::inspect);
    }

    @Test
    void aBugInAReleaseIsLoggedAndTheReleaseIsRepeated() throws Exception {
        Hold hold = backend.call(lock::acquire);
        throwOnce(this::throwBug);

        Future<?> _ = hold.releaseAsync();

        backend.awaitWithTime("the bug is logged", () -> logged.contains(bug));
        assertUsable();
    }
}
