package io.locker.spring.boot;

import io.locker.Locker;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Suspends the {@link Locker} beans when the context stops. It ends no hold and refuses no call, because the
 * application's threads may still be working. A client connects again at its next call.
 *
 * <p>The starter suspends the client instead of closing it. The context can be started again, its beans still refer to
 * their lock objects, and threads may still hold locks.
 */
final class LockerLifecycle implements SmartLifecycle {
    private static final Logger LOG = System.getLogger(LockerLifecycle.class.getName());

    private final ConfigurableApplicationContext context;
    private volatile boolean running;
    private volatile boolean stopped;

    LockerLifecycle(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Returns whether the context was stopped, and has not started again. */
    boolean isStopped() {
        return stopped;
    }

    @Override
    public void start() {
        stopped = false;
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        if (context.isClosed()) {
            return; // Destroy methods may still take locks, and Spring closes the client after them.
        }
        stopped = true;
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        for (String name : beans.getBeanNamesForType(Locker.class, false, false)) {
            if (beans.getSingleton(name) instanceof Locker locker && !locker.suspend()) {
                LOG.log(
                        Level.INFO,
                        "Locker stays connected in the stopped context, because a lock is in use. bean=" + name);
            }
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Stops last, because other beans release their locks when they stop. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
