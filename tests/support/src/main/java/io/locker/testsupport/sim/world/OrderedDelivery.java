package io.locker.testsupport.sim.world;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A channel that delivers actions to one receiver in the order in which they were sent, even after the receiver was
 * frozen.
 */
public final class OrderedDelivery {
    private final EventScheduler timeline;
    private final Consumer<Runnable> receiver;
    private final Deque<Runnable> arrived = new ArrayDeque<>();
    private long last;

    /**
     * Creates a channel with no pending actions.
     *
     * @param timeline the scheduler that provides the true time
     * @param receiver an executor that runs actions when it can, possibly out of order, such as {@link SimProcess#run}
     */
    public OrderedDelivery(EventScheduler timeline, Consumer<Runnable> receiver) {
        this.timeline = timeline;
        this.receiver = receiver;
    }

    /**
     * Sends an action, to be delivered after the given delay.
     *
     * @param delay the delay, which is extended if an earlier action arrives later
     * @param act the action to deliver
     */
    public void after(long delay, Runnable act) {
        last = Math.max(last, timeline.now() + delay);
        timeline.at(last, () -> {
            arrived.add(act);
            receiver.accept(() -> Objects.requireNonNull(arrived.poll()).run());
        });
    }
}
