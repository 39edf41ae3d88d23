package io.locker.server.engine;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceMessage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The core's state of one connection: its outgoing messages, and the sessions whose events it receives. */
final class ClientConnectionState {
    private final long order;
    private final Set<ClientConnectionState> touched;
    private final Set<String> sessions = new LinkedHashSet<>();
    private final BrokenHolds brokenHolds = new BrokenHolds();
    private List<ServiceMessage> outgoing = new ArrayList<>();
    private @Nullable End end;
    private int unanswered;
    private long outgoingBytes;
    private LongSupplier takenBytes = () -> 0;

    /** Why the server ended a connection, and the name of the node that serves now. */
    record End(BackendUnavailableException why, Optional<String> leader) {}

    /** Creates a connection that adds itself to {@code touched} whenever it has output. */
    ClientConnectionState(long order, Set<ClientConnectionState> touched) {
        this.order = order;
        this.touched = touched;
    }

    boolean isYoungerThan(ClientConnectionState other) {
        return order > other.order;
    }

    void say(ServiceMessage message) {
        if (end == null) {
            outgoing.add(message);
            outgoingBytes += ResponseSize.of(message);
            touched.add(this);
        }
    }

    void answer(ServiceMessage.Response answer) {
        unanswered--;
        say(answer);
    }

    /** Counts a call that needs a response. */
    void callReceived() {
        unanswered++;
    }

    int unanswered() {
        return unanswered;
    }

    Set<String> sessions() {
        return sessions;
    }

    void end(End how) {
        if (end == null) {
            end = how;
            touched.add(this);
        }
    }

    BrokenHolds brokenHolds() {
        return brokenHolds;
    }

    boolean isEnded() {
        return end != null;
    }

    @Nullable
    End ended() {
        return end;
    }

    /** Sets the source of the bytes that were {@linkplain #takeOutgoing taken}, but have not left the node. */
    void measureWith(LongSupplier taken) {
        takenBytes = taken;
    }

    /** Returns the {@link ResponseSize} of the outgoing messages. */
    long outgoingBytes() {
        return outgoingBytes;
    }

    /** Returns the bytes that this node still keeps for the client. */
    long unsentBytes() {
        return outgoingBytes + takenBytes.getAsLong();
    }

    /** Removes and returns the outgoing messages. */
    List<ServiceMessage> takeOutgoing() {
        List<ServiceMessage> messages = outgoing;
        outgoing = new ArrayList<>();
        outgoingBytes = 0;
        return messages;
    }
}
