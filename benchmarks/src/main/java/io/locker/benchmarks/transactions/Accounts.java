package io.locker.benchmarks.transactions;

import io.locker.spring.Locked;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The bean whose methods read each account and write it back, raised by one. Spring's proxy extends this class. */
class Accounts {
    private final JdbcTemplate database;

    Accounts(DataSource database) {
        this.database = new JdbcTemplate(database);
    }

    @Transactional
    void underRowLocks(List<Integer> ids) {
        raise(ids, " for update");
    }

    @Transactional
    void underAdvisoryLocks(List<Integer> ids) {
        ids.forEach(id -> database.queryForList("select pg_advisory_xact_lock(?)", id));
        raise(ids, "");
    }

    @Transactional
    void underCallersLocks(List<Integer> ids) {
        raise(ids, "");
    }

    @Locked("account/#{#p0}")
    @Transactional
    void lockOne(int id) {
        raise(List.of(id), "");
    }

    @Locked(all = "account/#{#p0}")
    @Transactional
    void lockAll(List<Integer> ids) {
        raise(ids, "");
    }

    @Locked(value = "account/#{#p0}", guard = true)
    @Transactional
    void guardOne(int id) {
        raise(List.of(id), "");
    }

    @Locked(all = "account/#{#p0}", guard = true)
    @Transactional
    void guardAll(List<Integer> ids) {
        raise(ids, "");
    }

    private void raise(List<Integer> ids, String locking) {
        for (int id : ids) {
            Long balance =
                    database.queryForObject("select balance from account where id = ?" + locking, Long.class, id);
            database.update("update account set balance = ? where id = ?", Objects.requireNonNull(balance) + 1, id);
        }
    }
}
