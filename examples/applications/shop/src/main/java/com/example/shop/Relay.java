package com.example.shop;

import io.locker.api.Leadership;
import io.locker.spring.LeaderGuard;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** One step of the {@link Outbox}. */
@Service
public class Relay {
    private final LeaderGuard guard;
    private final JdbcTemplate database;

    Relay(LeaderGuard guard, JdbcTemplate database) {
        this.guard = guard;
        this.database = database;
    }

    // region leader-guard
    @Transactional
    public boolean sendNext(Leadership lead) {
        guard.check(lead); // the injected LeaderGuard
        return markOldestAsSent(lead);
    }
    // endregion

    private boolean markOldestAsSent(Leadership lead) {
        String sql = "update outbox set token = ? where id = (select min(id) from outbox where token is null)";
        return database.update(sql, lead.token().value()) > 0;
    }
}
