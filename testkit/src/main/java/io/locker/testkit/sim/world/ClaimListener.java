package io.locker.testkit.sim.world;

import io.locker.protocol.ClaimUpdate;

/** Hears what a simulated process learns about its claims. */
public interface ClaimListener {
    /** Ignores everything. */
    ClaimListener NOBODY = new ClaimListener() {
        @Override
        public void hear(ClaimUpdate update) {}

        @Override
        public void sessionLost(ClientSession lost) {}
    };

    /**
     * Takes an update about any claim of the process.
     *
     * @param update the update
     */
    void hear(ClaimUpdate update);

    /**
     * Takes the loss of a session, and of its holds.
     *
     * @param lost the session
     */
    void sessionLost(ClientSession lost);
}
