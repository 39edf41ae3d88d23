package io.locker.testsupport.leaders;

import io.locker.api.Election;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnded;
import io.locker.api.LeadershipStarted;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** What the bean of one instance does, and a record of what has happened to it. */
public final class LeaderScript {
    final List<String> steps = new CopyOnWriteArrayList<>();
    final List<LeadershipEnded> ends = new CopyOnWriteArrayList<>();
    volatile Consumer<Object> listener = event -> {};

    private final List<Leadership> leads = new CopyOnWriteArrayList<>();
    private final Election.Body body;

    /**
     * Creates a script.
     *
     * @param body what the annotated method does
     */
    public LeaderScript(Election.Body body) {
        this.body = body;
    }

    /**
     * Is the annotated method.
     *
     * @param lead its argument
     * @throws Exception if the script says so
     */
    public void run(Leadership lead) throws Exception {
        steps.add("called");
        leads.add(lead);
        body.lead(lead);
    }

    /**
     * Is the listener for all events.
     *
     * @param event any event
     */
    public void on(Object event) {
        if (event instanceof LeadershipStarted started) {
            steps.add("started " + started.election());
            listener.accept(event);
        } else if (event instanceof LeadershipEnded ended) {
            steps.add("ended " + ended.end().reason() + (Thread.currentThread().isInterrupted() ? " interrupted" : ""));
            ends.add(ended);
            listener.accept(event);
        }
    }

    /** Is the bean's destroy method. */
    public void destroy() {
        steps.add(Thread.currentThread().isInterrupted() ? "destroyed on an interrupted thread" : "destroyed");
    }

    Leadership awaitCall(int number) {
        Await.until("the method is called", () -> leads.size() >= number);
        return leads.get(number - 1);
    }

    LeadershipEnded awaitEnd(int number) {
        Await.until("the lead ends", () -> ends.size() >= number);
        return ends.get(number - 1);
    }
}
