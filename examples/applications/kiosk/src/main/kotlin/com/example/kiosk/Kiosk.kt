package com.example.kiosk

import io.locker.spring.Locked
import io.locker.spring.LockedJob
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import org.springframework.boot.autoconfigure.SpringBootApplication
import org.springframework.boot.runApplication
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.r2dbc.core.await
import org.springframework.r2dbc.core.awaitSingle
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Component
import org.springframework.transaction.annotation.Transactional
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RestController

/** Sells seats from any number of instances. */
@SpringBootApplication
@EnableScheduling
class Kiosk

fun main(arguments: Array<String>) {
    runApplication<Kiosk>(*arguments)
}

/** Reads and writes a count in separate statements, so only the lock keeps it exact. */
@RestController
class Seats(private val database: DatabaseClient) {

    @PostMapping("/shows/{show}/seat")
    @Locked("show/#{#show}")
    @Transactional
    suspend fun sell(@PathVariable show: Int): Int {
        val seat = database.sql("select sold from shows where id = :show").bind("show", show)
            .map { row -> row.get(0) as Int + 1 }.awaitSingle()
        database.sql("with sale as (insert into sales values (:show)) update shows set sold = :seat where id = :show")
            .bind("show", show).bind("seat", seat).await()
        return seat
    }
}

/** Its nested calls share its hold, so no other customer gets a seat in between. */
@RestController
class Counter(private val seats: Seats) {

    @PostMapping("/shows/{show}/pair")
    @Locked("show/#{#show}")
    fun sellPair(@PathVariable show: Int): Flow<String> = flow { emit("${seats.sell(show)} ${seats.sell(show)}") }
}

/** A job that one of the instances runs for each tick. */
@Component
class Reports(private val database: DatabaseClient) {

    @Scheduled(cron = "\${reports.cron:0 0 3 * * *}")
    @LockedJob("report")
    @Transactional
    suspend fun report() {
        database.sql("insert into reports default values").await()
    }
}
