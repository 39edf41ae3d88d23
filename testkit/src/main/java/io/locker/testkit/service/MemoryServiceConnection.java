package io.locker.testkit.service;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.service.ServiceMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** One connection of a client: what the service says is heard on a thread of its own. */
final class MemoryServiceConnection implements ServiceConnection {
    private final ServiceListener listener;
    private final MemoryServiceEngine table;
    private final Executor loop;
    private final ReentrantLock guard = new ReentrantLock();
    private final Condition changed = guard.newCondition();
    private final Object calling = new Object();
    private List<ServiceMessage> said = new ArrayList<>();
    private @Nullable BackendUnavailableException end;
    private boolean over;

    MemoryServiceConnection(ServiceListener listener, MemoryServiceEngine table, Executor loop) {
        this.listener = listener;
        this.table = table;
        this.loop = loop;
        Thread thread = new Thread(this::deliver, "locker-direct-line");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void send(List<ServiceCall> calls) {
        List<ServiceCall> copy = List.copyOf(calls);
        if (!isOver()) {
            loop.execute(() -> table.take(this, copy));
        }
    }

    /** Says something, after all that was said before. */
    void say(List<? extends ServiceMessage> words) {
        guard.lock();
        try {
            said.addAll(words);
            changed.signalAll();
        } finally {
            guard.unlock();
        }
    }

    /** Ends the connection, without what was not heard yet. */
    void end(String why) {
        guard.lock();
        try {
            if (!over) {
                over = true;
                said.clear();
                end = new BackendUnavailableException(why, null);
                changed.signalAll();
            }
        } finally {
            guard.unlock();
        }
    }

    boolean isOver() {
        guard.lock();
        try {
            return over;
        } finally {
            guard.unlock();
        }
    }

    private void deliver() {
        boolean goesOn = true;
        while (goesOn) {
            goesOn = deliverNext();
        }
    }

    private boolean deliverNext() {
        synchronized (calling) {
            List<ServiceMessage> words = takeNow();
            if (words == null) {
                return false;
            }
            if (!words.isEmpty()) {
                listener.heard(words);
            }
        }
        await();
        return true;
    }

    /** Takes what was said; null after the end. */
    private @Nullable List<ServiceMessage> takeNow() {
        BackendUnavailableException why;
        guard.lock();
        try {
            if (!over) {
                List<ServiceMessage> taken = said;
                said = new ArrayList<>();
                return taken;
            }
            why = end;
            end = null;
        } finally {
            guard.unlock();
        }
        if (why != null) {
            listener.ended(why);
        }
        return null;
    }

    private void await() {
        guard.lock();
        try {
            while (!over && said.isEmpty()) {
                changed.awaitUninterruptibly();
            }
        } finally {
            guard.unlock();
        }
    }

    /** Whoever is being called is heard out, unless it is the listener that closes. */
    private void awaitTheEar() {
        synchronized (calling) {
            end = null;
        }
    }

    @Override
    public void close() {
        guard.lock();
        try {
            over = true;
            end = null;
            said.clear();
            changed.signalAll();
        } finally {
            guard.unlock();
        }
        awaitTheEar();
        loop.execute(() -> table.ends(this));
    }
}
