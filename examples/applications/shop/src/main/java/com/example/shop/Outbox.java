package com.example.shop;

import io.locker.api.Leadership;
import io.locker.api.LeadershipEnded;
import io.locker.api.LeadershipStarted;
import io.locker.spring.WhileLeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Forwards the messages in the outbox, on one instance at a time. */
@Component
class Outbox {
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    private final Relay relay;

    Outbox(Relay relay) {
        this.relay = relay;
    }

    // region while-leader
    @WhileLeader("outbox")
    void forward(Leadership lead) throws InterruptedException {
        while (true) {
            if (!relay.sendNext(lead)) {
                Thread.sleep(500);
            }
        }
    }
    // endregion

    @EventListener
    void started(LeadershipStarted event) {
        LOG.info("The lead has started");
    }

    @EventListener
    void ended(LeadershipEnded event) {
        LOG.info("The lead has ended: {}", event.end().reason());
    }
}
