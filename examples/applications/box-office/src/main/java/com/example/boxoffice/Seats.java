package com.example.boxoffice;

import io.locker.spring.Locked;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Reads and writes a count in separate statements, so only the lock keeps it exact. */
@RestController
class Seats {
    private final DatabaseClient database;

    Seats(DatabaseClient database) {
        this.database = database;
    }

    // region sell
    @PostMapping("/shows/{show}/seat")
    @Locked("show/#{#show}")
    @Transactional
    public Mono<Integer> sell(@PathVariable int show) {
        return countSold(show).flatMap(sold -> recordSale(show, sold + 1));
    }
    // endregion

    private Mono<Integer> countSold(int show) {
        return database.sql("select sold from shows where id = $1")
                .bind(0, show)
                .mapValue(Integer.class)
                .one();
    }

    private Mono<Integer> recordSale(int show, int seat) {
        return database.sql("with sale as (insert into sales values ($1)) update shows set sold = $2 where id = $1")
                .bind(0, show)
                .bind(1, seat)
                .then()
                .thenReturn(seat);
    }
}
