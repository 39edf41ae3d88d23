package com.example.warehouse;

import io.locker.quarkus.Locked;
import io.locker.quarkus.LockedJob;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Work that may still be running when the application stops. */
@ApplicationScoped
public class Deliveries {
    private final Stock stock;
    private final CompletableFuture<Boolean> stopping = new CompletableFuture<>();

    Deliveries(Stock stock) {
        this.stock = stock;
    }

    /** The shutdown waits for a job. */
    @Scheduled(every = "${bread.every:off}")
    @LockedJob("bread")
    void receiveBread(ScheduledExecution execution) {
        addOnceListed("bread");
    }

    /** It also waits for any other locked method. */
    @Locked("delivery/{name}")
    public void receive(String name) {
        addOnceListed(name);
    }

    private void addOnceListed(String name) {
        Log.info("Expecting " + name);
        while (!stock.lists(name)) {
            LockSupport.parkNanos(200_000_000);
        }
        stock.add(name);
    }

    /** An endless method must be stopped when the shutdown begins. */
    @Locked("gate")
    public void watchGate() {
        Log.info("Watching the gate");
        stopping.join();
    }

    void stop(@Observes ShutdownEvent event) {
        stopping.complete(true);
    }
}
