package com.example.boxoffice;

import io.locker.spring.LockedJob;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** A job that one of the instances runs for each tick. */
@Component
class Reports {
    private final DatabaseClient database;

    Reports(DatabaseClient database) {
        this.database = database;
    }

    // region job
    @Scheduled(cron = "${reports.cron:0 0 3 * * *}")
    @LockedJob("report")
    @Transactional
    public Mono<Void> report() {
        return database.sql("insert into reports default values").then();
    }
    // endregion
}
