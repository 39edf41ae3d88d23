package com.example.shop;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spring.Locked;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** The routes that the script calls. Those that return a boolean tell whether their lock is held. */
@RestController
public class Routes {
    private final Stock stock;
    private final Locker locker;
    private final Items items;
    private final JdbcTemplate jdbc;

    Routes(Stock stock, Locker locker, Items items, JdbcTemplate jdbc) {
        this.stock = stock;
        this.locker = locker;
        this.items = items;
        this.jdbc = jdbc;
    }

    @PostMapping("/stock/{item}")
    public void create(@PathVariable String item) {
        items.save(new Item(item));
    }

    @PostMapping("/stock/{name}/add")
    public void add(@PathVariable String name) {
        if (!items.existsById(name)) {
            throw new ResponseStatusException(HttpStatus.NOT_FOUND);
        }
        stock.addOne(name);
    }

    @PostMapping("/stock/{from}/move/{to}")
    public void move(@PathVariable String from, @PathVariable String to) {
        stock.moveOne(from, to);
    }

    /** Occupies a connection of the pool. */
    @PostMapping("/slow-query/{seconds}")
    public void slowQuery(@PathVariable int seconds) {
        jdbc.queryForList("select pg_sleep(?)", seconds);
    }

    @GetMapping("/long-job/{seconds}")
    @Locked("long-job")
    public boolean longJob(@PathVariable int seconds, Hold hold) {
        return hold.lost()
                .thenApply(loss -> false)
                .completeOnTimeout(true, seconds, TimeUnit.SECONDS)
                .join();
    }

    @GetMapping("/stock/{item}")
    public int count(@PathVariable String item) {
        return items.findById(item).orElseThrow().quantity();
    }

    @GetMapping("/async")
    @Async
    @Locked("async")
    public CompletableFuture<Boolean> async() {
        return CompletableFuture.completedFuture(isHeld("async"));
    }

    @GetMapping("/mono")
    @Locked("mono")
    public Mono<Boolean> mono() {
        return Mono.fromSupplier(() -> isHeld("mono"));
    }

    @GetMapping("/shedlock")
    @SchedulerLock(name = "shedlock")
    public Boolean shedLock() {
        return isHeld("shedlock");
    }

    private boolean isHeld(String name) {
        return !locker.lock(name).inspect().isFree();
    }
}
