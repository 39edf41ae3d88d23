package io.locker.cli.run;

import com.sun.management.GarbageCollectionNotificationInfo;
import io.locker.cli.run.RunEvent.Signalled;
import io.locker.internal.concurrent.DaemonThreads;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Queue;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/**
 * Hears the signal QUIT, which the JVM keeps for itself.
 *
 * <p>On QUIT the JVM prints a dump of its threads and lets no program handle the signal. The launcher turns the
 * printing off and asks for a census of the heap with each dump. A census is a garbage collection with a cause of its
 * own, and of garbage collections a program is told. Nothing else takes a census: the launcher closes the JVM to other
 * tools.
 *
 * <p>Loading what is needed to be told takes longer than many commands run, so it begins late and on a thread of its
 * own. A QUIT that comes earlier has no effect.
 *
 * <p>That concerns about the first 0.25 s of a run.
 */
final class QuitSignalListener {
    private static final String CENSUS = "Heap Inspection Initiated GC";
    private static final int SIGQUIT = 3;

    private final Queue<RunEvent> events;

    private QuitSignalListener(Queue<RunEvent> events) {
        this.events = events;
    }

    /** Begins to listen, if the launcher has prepared the JVM for it. */
    static void begin(Queue<RunEvent> events) {
        if (Boolean.getBoolean("locker.quit")) {
            DaemonThreads.start("locker-quit", new QuitSignalListener(events)::listen);
        }
    }

    private void listen() {
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            if (collector instanceof NotificationEmitter emitter) {
                emitter.addNotificationListener((notification, handback) -> collected(notification), null, null);
            }
        }
    }

    private void collected(Notification notification) {
        if (notification.getUserData() instanceof CompositeData data
                && GarbageCollectionNotificationInfo.from(data).getGcCause().equals(CENSUS)) {
            events.add(new Signalled("QUIT", SIGQUIT, System.nanoTime()));
        }
    }
}
