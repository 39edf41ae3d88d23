package com.example.warehouse;

import io.locker.Locker;
import io.locker.LockerOptions;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.jdbc.postgresql.PostgresOptions;
import io.smallrye.common.annotation.NonBlocking;
import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.jboss.resteasy.reactive.RestResponse;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** The HTTP interface. */
@Path("/")
public class Routes {
    private final Stock stock;
    private final Deliveries deliveries;
    private final EntityManager entities;
    private final DataSource dataSource;

    Routes(Stock stock, Deliveries deliveries, EntityManager entities, DataSource dataSource) {
        this.stock = stock;
        this.deliveries = deliveries;
        this.entities = entities;
        this.dataSource = dataSource;
    }

    @POST
    @Path("stock/{name}")
    @Transactional
    public void create(String name) {
        Item item = new Item();
        item.name = name;
        entities.persist(item);
    }

    @GET
    @Path("stock/{name}")
    public int quantity(String name) {
        return entities.find(Item.class, name, CacheRetrieveMode.BYPASS).quantity;
    }

    @POST
    @Path("stock/{name}/add")
    public void add(String name) {
        stock.add(name);
    }

    @POST
    @Path("stock/{from}/move/{to}")
    public void move(String from, String to) {
        stock.moveOne(from, to);
    }

    @POST
    @Path("orders/{names}")
    public void order(String names) {
        stock.takeOneOfEach(List.of(names.split(",", -1)));
    }

    @POST
    @Path("stock/{name}/add-in-transaction")
    @Transactional
    public void addInTransaction(String name) {
        stock.addInCallersTransaction(name);
    }

    /** Is refused, because this transaction is older than the lock. */
    @POST
    @Path("stock/{name}/add-too-late")
    @Transactional
    public void addTooLate(String name) {
        stock.add(name);
    }

    @POST
    @Path("stock/{name}/add-and-lose")
    public void addAndLose(String name) {
        stock.addAndLoseTheLock(name);
    }

    /** Receives the item on a thread that outlives the request. */
    @POST
    @Path("deliveries/{name}")
    public void expect(String name) {
        new Thread(() -> deliveries.receive(name)).start();
    }

    @POST
    @Path("gate")
    public void watchGate() {
        new Thread(deliveries::watchGate).start();
    }

    /** Is refused, because it runs on the event loop. */
    @GET
    @Path("event-loop")
    @NonBlocking
    public void onEventLoop() {
        stock.ping();
    }

    /** Opens a client on the pool inside a transaction, as a producer of the application does at its first use. */
    @GET
    @Path("own-client")
    @Transactional
    public boolean ownClient() throws InterruptedException {
        try (Locker own = Locker.using(
                        PostgresOptions.defaults().open(dataSource, Duration.ofMinutes(1)), LockerOptions.defaults());
                Hold hold = own.lock("own").acquire()) {
            return hold.isValid();
        }
    }

    @ServerExceptionMapper({LockLostException.class, IllegalStateException.class})
    RestResponse<String> conflict(RuntimeException e) {
        return RestResponse.status(RestResponse.Status.CONFLICT, e.toString());
    }
}
