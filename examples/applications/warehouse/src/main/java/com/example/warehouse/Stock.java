package com.example.warehouse;

import io.locker.Locker;
import io.locker.quarkus.CurrentHolds;
import io.locker.quarkus.Locked;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.util.List;

/** Changes items by reading and then writing them. */
@ApplicationScoped
public class Stock {
    private final EntityManager entities;
    private final CurrentHolds holds;
    private final Locker locker;

    Stock(EntityManager entities, CurrentHolds holds, Locker locker) {
        this.entities = entities;
        this.holds = holds;
        this.locker = locker;
    }

    // region quarkus-locked
    @Locked("stock/{name}")
    @Transactional
    public void add(String name) {
        Item item = entities.find(Item.class, name);
        item.quantity++;
        item.token = holds.get().token().value();
    }
    // endregion

    // region quarkus-several
    @Locked(
            all = {"stock/{from}", "stock/{to}"},
            guard = true)
    @Transactional
    public void moveOne(String from, String to) {
        entities.find(Item.class, from).quantity--;
        entities.find(Item.class, to).quantity++;
    }

    @Locked(all = "stock/{names}", guard = true)
    @Transactional
    public void takeOneOfEach(List<String> names) {
        names.forEach(name -> entities.find(Item.class, name).quantity--);
    }
    // endregion

    @Locked(value = "stock/{name}", joinTransaction = true)
    public void addInCallersTransaction(String name) {
        add(name);
    }

    /** Loses the lock before the commit, as if an operator had broken it. */
    @Locked("stock/{name}")
    @Transactional
    public void addAndLoseTheLock(String name) {
        add(name);
        entities.flush();
        locker.lock("stock/" + name).breakHolds("a demonstration");
        holds.get().lost().join();
    }

    @Transactional
    public boolean lists(String name) {
        return entities.find(Item.class, name) != null;
    }

    @Locked("ping")
    public void ping() {}
}
