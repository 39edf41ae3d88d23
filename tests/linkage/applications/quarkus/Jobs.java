package program;

import io.locker.Locker;
import io.locker.quarkus.LockedJob;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;

/** A job on a schedule, and one at an interval. */
@ApplicationScoped
public class Jobs implements Main.Style {
    private final CompletableFuture<String> onSchedule = new CompletableFuture<>();
    private final CompletableFuture<String> atInterval = new CompletableFuture<>();

    @Inject
    Locker locker;

    @Scheduled(cron = "* * * * * ?")
    @LockedJob("cron")
    void onSchedule(ScheduledExecution execution) {
        onSchedule.complete(Expect.stateOf(locker, "cron"));
    }

    @Scheduled(every = "1s")
    @LockedJob("interval")
    void atInterval(ScheduledExecution execution) {
        atInterval.complete(Expect.stateOf(locker, "interval"));
    }

    @Override
    public void check() throws Exception {
        Expect.equal("held", Expect.resultOf(onSchedule));
        Expect.equal("held", Expect.resultOf(atInterval));
    }
}
