package program;

import io.locker.Locker;
import io.locker.guards.StaleTokenException;
import io.locker.quarkus.Locked;
import io.locker.quarkus.LockedJob;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.eclipse.microprofile.faulttolerance.Retry;

/** Several locks, whose guard runs inside the transaction that the container begins, on the application's pool. */
@ApplicationScoped
public class Transfers implements Main.Style {
    private static final String RECORDED = "update locker_guard set token = token where resource like '%stock/_'";

    private final CompletableFuture<Integer> recordedForJob = new CompletableFuture<>();
    private int attempts;

    @Inject
    Locker locker;

    @Inject
    DataSource database;

    public record Line(String sku) {}

    @Locked(all = "stock/{lines.sku}", guard = true)
    @Transactional
    int order(List<Line> lines, boolean fails) throws SQLException {
        Expect.equal(false, Expect.stateOf(locker, "stock/a").equals("free"));
        if (fails) {
            throw new ArithmeticException();
        }
        return update(RECORDED);
    }

    @Locked(
            all = {"stock/{from}", "stock/{to}"},
            guard = true)
    @Retry(maxRetries = 1, jitter = 0, retryOn = ArithmeticException.class)
    @Transactional
    int moveAtSecondAttempt(String from, String to) throws SQLException {
        if (++attempts == 1) {
            throw new ArithmeticException();
        }
        return update(RECORDED);
    }

    @Scheduled(every = "1s")
    @LockedJob(value = "inventory", guard = true)
    @Transactional
    void job(ScheduledExecution execution) throws SQLException {
        recordedForJob.complete(update("update locker_guard set token = token where resource like '%inventory'"));
    }

    private int update(String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    @Override
    public void check() throws Exception {
        Expect.equal(1, Expect.resultOf(recordedForJob));
        List<Line> lines = List.of(new Line("b"), new Line("a"));
        Expect.failure(ArithmeticException.class, () -> order(lines, true));
        Expect.equal(0, update(RECORDED));
        Expect.equal(2, order(lines, false));
        Expect.equal(4, moveAtSecondAttempt("d", "c"));

        update("update locker_guard set token = " + Long.MAX_VALUE + " where resource like '%stock/b'");
        Expect.failure(StaleTokenException.class, () -> order(lines, false));
        Expect.equal("free", Expect.stateOf(locker, "stock/a"));
    }
}
