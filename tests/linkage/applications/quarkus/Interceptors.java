package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.api.LockTimeoutException;
import io.locker.quarkus.CurrentHolds;
import io.locker.quarkus.Locked;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;

/** Fault tolerance encloses the lock, and the lock encloses the transaction. */
@ApplicationScoped
public class Interceptors implements Main.Style {
    private final List<Object> tokens = new ArrayList<>();
    private final List<Object> transactions = new ArrayList<>();

    @Inject
    Locker locker;

    @Inject
    CurrentHolds holds;

    @Inject
    TransactionSynchronizationRegistry registry;

    @Locked(value = "taken", waitTime = "0s")
    @Fallback(fallbackMethod = "later", applyOn = LockTimeoutException.class)
    @Transactional
    String fallsBack() {
        return "ran";
    }

    String later() {
        return "later";
    }

    @Locked("taken")
    @Timeout(100)
    void timesOut() {}

    @Locked("retried")
    @Retry(maxRetries = 2, jitter = 0)
    @Transactional
    void retried() {
        succeedAtThirdAttempt();
    }

    @Locked(value = "spaced", holdAtLeast = "1h")
    @Retry(maxRetries = 2, jitter = 0)
    @Transactional
    void retriedWithMinimum() {
        succeedAtThirdAttempt();
    }

    @Retry(maxRetries = 2, jitter = 0)
    @Transactional
    void retriedWithoutLock() {
        transactions.add(registry.getTransactionKey());
        if (transactions.size() < 3) {
            throw new IllegalStateException("Not yet.");
        }
    }

    private void succeedAtThirdAttempt() {
        tokens.add(holds.get().token());
        transactions.add(registry.getTransactionKey());
        if (tokens.size() < 3) {
            throw new IllegalStateException("Not yet.");
        }
    }

    private String distinctOf(Runnable call) {
        tokens.clear();
        transactions.clear();
        call.run();
        return "holds=" + new HashSet<>(tokens).size() + " transactions=" + new HashSet<>(transactions).size();
    }

    @Override
    public void check() throws Exception {
        try (Hold busy = locker.lock("taken").acquire()) {
            Expect.equal("later", fallsBack());
            Expect.failure(TimeoutException.class, this::timesOut);
        }
        Expect.equal("holds=3 transactions=3", distinctOf(this::retried));
        Expect.equal("free", Expect.stateOf(locker, "retried"));
        Expect.equal("holds=1 transactions=3", distinctOf(this::retriedWithMinimum));
        Expect.equal("holds=0 transactions=1", distinctOf(this::retriedWithoutLock));
    }
}
