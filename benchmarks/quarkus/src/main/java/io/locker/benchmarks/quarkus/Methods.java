package io.locker.benchmarks.quarkus;

import io.locker.api.LockMode;
import io.locker.quarkus.Locked;
import io.locker.quarkus.LockedJob;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The bean that {@link Main} calls. */
@Singleton
public class Methods {
    private final String job;
    private int runs;

    Methods(@ConfigProperty(name = "job") String job) {
        this.job = job;
    }

    public String getJob() {
        return job;
    }

    @Locked("{name}")
    void lock(String name) {}

    @Locked(value = "{name}", mode = LockMode.SHARED)
    void shared(String name) {}

    @Scheduled(identity = "job", cron = "0 0 3 * * ?", timeZone = "UTC")
    @LockedJob("{job}")
    void run(ScheduledExecution execution) {
        runs++;
    }

    int runs() {
        return runs;
    }
}
