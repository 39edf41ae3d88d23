package com.example.warehouse;

import io.locker.api.LeadershipEnded;
import io.locker.api.LeadershipStarted;
import io.quarkus.logging.Log;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** Logs when this instance starts and stops to forward the {@link Outbox}. */
@Singleton
class LeadLog {

    void started(@Observes LeadershipStarted event) {
        Log.info("The lead has started");
    }

    void ended(@Observes LeadershipEnded event) {
        Log.info("The lead has ended: " + event.end().reason());
    }
}
