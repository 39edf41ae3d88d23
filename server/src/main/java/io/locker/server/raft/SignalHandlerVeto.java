package io.locker.server.raft;

import com.alipay.sofa.jraft.util.JRaftSignalHandler;

/**
 * Keeps SOFAJRaft from handling {@code SIGUSR2}, with which the JVM suspends a thread for Flight Recorder. With
 * SOFAJRaft's handlers, each sample would fail, and write three diagnostic files instead.
 *
 * <p>SOFAJRaft has no setting for this, but leaves the signal alone if its service loader cannot create a handler.
 */
public final class SignalHandlerVeto implements JRaftSignalHandler {
    /**
     * Refuses to create a handler. Called by SOFAJRaft.
     *
     * @throws UnsupportedOperationException always
     */
    public SignalHandlerVeto() {
        throw new UnsupportedOperationException("Locker leaves SIGUSR2 to the JVM; this is not a fault.");
    }

    @Override
    public void handle(String signalName) {
        throw new AssertionError("This class has no instances.");
    }
}
