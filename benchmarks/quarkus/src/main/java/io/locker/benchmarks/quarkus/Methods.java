package io.locker.benchmarks.quarkus;

import io.locker.api.LockMode;
import io.locker.quarkus.Locked;
import io.locker.quarkus.LockedJob;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The bean that {@link Main} calls. */
@Singleton
public class Methods {
    private static final String UPDATE = "update stock set quantity = quantity + 1 where id < ?";

    private final DataSource database;
    private final String job;
    private int runs;

    Methods(DataSource database, @ConfigProperty(name = "job") String job) {
        this.database = database;
        this.job = job;
    }

    public String getJob() {
        return job;
    }

    @Locked("{name}")
    void lock(String name) {}

    @Locked(value = "{name}", mode = LockMode.SHARED)
    void shared(String name) {}

    @Locked(all = "{names}")
    void multi(List<String> names) {}

    @Locked(all = "{names}", guard = true)
    @Transactional
    void write(List<String> names) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement update = connection.prepareStatement(UPDATE)) {
            update.setInt(1, names.size());
            update.executeUpdate();
        }
    }

    @Scheduled(identity = "job", cron = "0 0 3 * * ?", timeZone = "UTC")
    @LockedJob("{job}")
    void run(ScheduledExecution execution) {
        runs++;
    }

    int runs() {
        return runs;
    }
}
