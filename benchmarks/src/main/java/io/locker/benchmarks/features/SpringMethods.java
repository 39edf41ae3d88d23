package io.locker.benchmarks.features;

import io.locker.api.LockMode;
import io.locker.spring.Locked;
import io.locker.spring.LockedJob;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The bean that {@link SpringCaller} calls. Spring's proxy extends this class. */
class SpringMethods {
    private final JdbcTemplate database;
    private int runs;

    SpringMethods(DataSource database) {
        this.database = new JdbcTemplate(database);
    }

    @Locked("#{#p0}")
    void lock(String name) {}

    @Locked(value = "#{#p0}", mode = LockMode.SHARED)
    void shared(String name) {}

    @Locked(value = "#{#p0}", limit = Call.LIMIT)
    void permit(String name) {}

    @Locked(all = "#{#p0}")
    void multi(List<String> names) {}

    @Locked(all = "#{#p0}", guard = true)
    @Transactional
    int write(List<String> names) {
        return database.update(Call.UPDATE, names.size());
    }

    @Scheduled(cron = "0 0 3 * * *", zone = "UTC")
    @LockedJob("${job}")
    void job() {
        runs++;
    }

    int runs() {
        return runs;
    }
}
