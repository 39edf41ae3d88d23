package io.locker.server.engine;

import io.locker.replica.LogEntryCodec;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import io.locker.statemachine.Grant;
import io.locker.tableclient.ServiceMessageTranslator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The thread-safe side of a connection. One thread at a time delivers the core's messages, in their original order. */
final class QueuedClientConnection implements ClientConnection {
    private final ServerEngine server;
    private final MessageSink sink;
    private final ClientConnectionState connection;
    private final SerialQueue<QueuedMessages> queue = new SerialQueue<>(this::hand, () -> {});
    private final AtomicInteger queued = new AtomicInteger();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** One batch of output from the core. */
    private record QueuedMessages(List<ServiceMessage> messages, long bytes, ClientConnectionState.@Nullable End end) {}

    QueuedClientConnection(ServerEngine server, MessageSink sink, ClientConnectionState connection) {
        this.server = server;
        this.sink = sink;
        this.connection = connection;
        connection.measureWith(() -> queuedBytes.get() + sink.unsentBytes());
    }

    ClientConnectionState connection() {
        return connection;
    }

    @Override
    public void send(List<ServiceCall> calls) {
        List<ClientCall> heard = new ArrayList<>(calls.size());
        for (ServiceCall call : calls) {
            heard.add(new ClientCall(connection, call, textOf(call)));
        }
        server.receive(heard);
    }

    private static String textOf(ServiceCall call) {
        boolean written = call instanceof ServiceCall.ExecuteCommand carry
                && !(carry.command() instanceof Command.Heartbeat)
                && ServiceMessageTranslator.isOfClients(carry.command());
        return written ? LogEntryCodec.line(((ServiceCall.ExecuteCommand) call).command()) : "";
    }

    @Override
    public List<Grant> takeBrokenHolds(long call) {
        return connection.brokenHolds().take(call);
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            server.closed(this);
        }
    }

    /** Queues the core's output, under the core's lock; returns the number of messages that wait for the sink. */
    int take() {
        long bytes = connection.outgoingBytes();
        List<ServiceMessage> messages = connection.takeOutgoing();
        ClientConnectionState.End end = connection.ended();
        if (closed.get() || (messages.isEmpty() && end == null)) {
            return 0;
        }
        queuedBytes.addAndGet(bytes);
        queue.add(new QueuedMessages(messages, bytes, end));
        return queued.addAndGet(messages.size());
    }

    /**
     * Delivers the queued messages, unless another thread is doing so. No lock may be held. Returns the sink's unsent
     * bytes.
     */
    long drain() {
        queue.work();
        return closed.get() ? 0 : sink.unsentBytes();
    }

    private void hand(QueuedMessages said) {
        queued.addAndGet(-said.messages().size());
        if (closed.get()) {
            return;
        }
        if (!said.messages().isEmpty()) {
            sink.deliver(said.messages());
            queuedBytes.addAndGet(-said.bytes());
        }
        ClientConnectionState.End end = said.end();
        if (end != null && closed.compareAndSet(false, true)) {
            sink.end(end.why(), end.leader());
        }
    }
}
