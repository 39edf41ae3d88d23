package io.locker.driver;

import io.locker.internal.store.StalledHeartbeatDetector;
import io.locker.spi.TimeSource;

/**
 * Shows that a session with a long lease is alive, on a backend where other clients must {@linkplain DeadSessionWait
 * wait for a heartbeat} to learn that. They wait only for sessions with claims, so an idle session sends nothing more.
 */
final class ExtraHeartbeats {
    static final long INTERVAL = StalledHeartbeatDetector.MAX_HEARTBEAT_INTERVAL;

    private final ClientContext client;
    private final SessionDriver session;
    private volatile TimeSource.Timer timer = () -> {};

    ExtraHeartbeats(ClientContext client, SessionDriver session) {
        this.client = client;
        this.session = session;
    }

    /** Sets the timer, which repeats until the session is over. */
    void schedule() {
        timer = client.time().at(client.time().nanos() + INTERVAL, this::onTimer);
    }

    private void onTimer() {
        if (!session.isOver()) {
            schedule();
            client.threads().heartbeat(this::sendUnlessIdle);
        }
    }

    private void sendUnlessIdle() {
        if (session.adapter().hasClaimsOf(session)) {
            session.sendExtraHeartbeat();
        }
    }

    void cancel() {
        timer.cancel();
    }
}
