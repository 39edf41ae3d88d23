package io.locker.testsupport.sim.world;

import io.locker.protocol.ClaimUpdate;

/** A listener for updates about the claims of a simulated process. */
public interface ClaimListener {
    /** A listener that ignores all notifications. */
    ClaimListener NOBODY = new ClaimListener() {
        @Override
        public void hear(ClaimUpdate update) {}

        @Override
        public void sessionLost(ClientSession lost) {}
    };

    /**
     * Handles an update about any claim of the process.
     *
     * @param update the update
     */
    void hear(ClaimUpdate update);

    /**
     * Handles the loss of a session and its holds.
     *
     * @param lost the session
     */
    void sessionLost(ClientSession lost);
}
