package io.locker.quarkus;

import io.locker.testsupport.progress.RollingJobContract;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The only bean of the application that {@link RollingJobTest} builds. */
@ApplicationScoped
public class RollingInstance {

    /** Called by the container. */
    public RollingInstance() {}

    void started(@Observes Startup event) {
        System.out.println("ready");
    }

    @Scheduled(cron = RollingJobContract.CRON)
    @LockedJob("report")
    void report(ScheduledExecution execution) throws InterruptedException {
        long start = System.currentTimeMillis();
        System.out.println("began " + start);
        new CountDownLatch(1).await(2, TimeUnit.SECONDS);
        System.out.println("ended " + start);
    }
}
