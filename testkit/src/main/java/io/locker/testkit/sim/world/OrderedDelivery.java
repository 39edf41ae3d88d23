package io.locker.testkit.sim.world;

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
     * @param timeline the true time
     * @param receiver runs things when it is able to, perhaps in another order, such as {@link SimProcess#run}
     */
    public OrderedDelivery(EventScheduler timeline, Consumer<Runnable> receiver) {
        this.timeline = timeline;
        this.receiver = receiver;
    }

    /**
     * Sends an action, to be delivered after the given delay.
     *
     * @param delay how long it takes, unless what was sent before takes longer
     * @param act what happens then
     */
    public void after(long delay, Runnable act) {
        last = Math.max(last, timeline.now() + delay);
        timeline.at(last, () -> {
            arrived.add(act);
            receiver.accept(() -> Objects.requireNonNull(arrived.poll()).run());
        });
    }
}
