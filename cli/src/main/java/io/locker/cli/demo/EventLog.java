package io.locker.cli.demo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.cli.demo.DemoEvent.Facts;
import io.locker.cli.demo.DemoEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The single stream of events. A person waits until an action is logged, so its effects follow it. Thread-safe. */
final class EventLog {
    private final DemoEventDisplay audience;

    @GuardedBy("this")
    private final List<DemoEvent> ofAct = new ArrayList<>();

    @GuardedBy("this")
    private Act act = Act.NO_LOCK;

    @GuardedBy("this")
    private long beganNanos;

    EventLog(DemoEventDisplay audience) {
        this.audience = audience;
    }

    synchronized void begin(Act next) {
        act = next;
        beganNanos = System.nanoTime();
        ofAct.clear();
        add(DemoEvent.LOCKER, Kind.BEGAN, Facts.NONE);
    }

    synchronized void add(String who, Kind kind, Facts facts) {
        DemoEvent event = new DemoEvent(act, now(), who, kind, facts);
        ofAct.add(event);
        audience.see(event);
    }

    /** Ends the act and judges it. */
    synchronized void end() {
        add(DemoEvent.LOCKER, Kind.ENDED, Facts.NONE);
        audience.hear(ActOutcome.of(ofAct));
    }

    /** Reports the current time to the displays while nothing happens. */
    synchronized void tick() {
        if (!ofAct.isEmpty() && ofAct.getLast().kind() != Kind.ENDED) {
            audience.passTo(now());
        }
    }

    @GuardedBy("this")
    private long now() {
        return Duration.ofNanos(System.nanoTime() - beganNanos).toMillis();
    }
}
