package io.locker.server.access;

import io.locker.api.BackendUnavailableException;
import io.locker.server.engine.MessageSink;
import io.locker.server.engine.SerialQueue;
import io.locker.service.ServiceMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Lets several threads send to one sink, one at a time, without blocking any of them. */
final class SerialMessageSender {
    private final MessageSink sink;
    private final SerialQueue<Runnable> queue = new SerialQueue<>(Runnable::run, () -> {});
    private final AtomicBoolean ended = new AtomicBoolean();

    SerialMessageSender(MessageSink sink) {
        this.sink = sink;
    }

    void say(List<ServiceMessage> messages) {
        if (!messages.isEmpty()) {
            queue.add(() -> {
                if (!ended.get()) {
                    sink.deliver(messages);
                }
            });
            queue.work();
        }
    }

    void end(BackendUnavailableException why, Optional<String> leader) {
        queue.add(() -> {
            if (ended.compareAndSet(false, true)) {
                sink.end(why, leader);
            }
        });
        queue.work();
    }

    /** Stops sending messages. */
    void close() {
        ended.set(true);
    }
}
