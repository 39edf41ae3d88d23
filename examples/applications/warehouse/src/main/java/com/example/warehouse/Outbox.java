package com.example.warehouse;

import io.locker.api.Leadership;
import io.locker.quarkus.LeaderGuard;
import io.locker.quarkus.WhileLeader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.util.List;

/** Forwards the messages in the outbox, on one instance at a time. Nothing injects this bean. */
@ApplicationScoped
class Outbox {
    private final LeaderGuard guard;
    private final EntityManager entities;

    Outbox(LeaderGuard guard, EntityManager entities) {
        this.guard = guard;
        this.entities = entities;
    }

    @WhileLeader("outbox")
    void forward(Leadership lead) throws InterruptedException {
        while (true) {
            if (!sendNext(lead)) {
                Thread.sleep(500);
            }
        }
    }

    @Transactional
    boolean sendNext(Leadership lead) {
        guard.check(lead);
        List<Message> next = entities.createQuery("from Message where token is null order by id", Message.class)
                .setMaxResults(1)
                .getResultList();
        next.forEach(message -> message.token = lead.token().value());
        return !next.isEmpty();
    }
}
