package io.locker.testsupport.sim.world;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ordered events of a world, always kept as a hash for comparing runs, and also as text during a replay. */
public final class Trace {
    private final EventScheduler timeline;
    private final boolean keepsText;
    private final List<String> lines = new ArrayList<>();
    private long hash;

    /**
     * Creates an empty trace.
     *
     * @param timeline the scheduler that provides the true time
     * @param keepsText whether to keep the text too
     */
    public Trace(EventScheduler timeline, boolean keepsText) {
        this.timeline = timeline;
        this.keepsText = keepsText;
    }

    /**
     * Records an event with a numeric detail.
     *
     * @param what a constant description of the event
     * @param who the number that identifies the subject of the event
     * @param detail a number that gives further detail
     */
    public void note(String what, long who, long detail) {
        mix(what.hashCode());
        mix(who);
        mix(detail);
        show(what, who, detail);
    }

    /**
     * Records an event with a textual detail.
     *
     * @param what a constant description of the event
     * @param who the number that identifies the subject of the event
     * @param text a text that gives further detail
     */
    public void note(String what, long who, @Nullable String text) {
        mix(what.hashCode());
        mix(who);
        mix(text == null ? 1 : text.hashCode());
        show(what, who, text);
    }

    /**
     * Records an event whose detail appears in the text but not in the hash.
     *
     * @param what a constant description of the event
     * @param who the number that identifies the subject of the event
     * @param detail further detail, which is excluded from the hash because converting it to text is slow
     */
    public void detail(String what, long who, @Nullable Object detail) {
        mix(what.hashCode());
        mix(who);
        show(what, who, detail);
    }

    private void show(String what, long who, @Nullable Object detail) {
        if (keepsText) {
            String text = detail == null ? "-" : detail.toString().replace('\n', '|');
            lines.add(stamp() + " " + what + " " + who + " " + text);
        }
    }

    private void mix(long value) {
        hash = SeededRandom.mix(hash + value + timeline.now());
    }

    private String stamp() {
        long micros = timeline.now() / EventScheduler.MICRO;
        String fraction = Long.toString(1_000_000 + micros % 1_000_000).substring(1);
        return micros / 1_000_000 + "." + fraction;
    }

    /**
     * Returns the hash of all events so far.
     *
     * @return the hash
     */
    public long hash() {
        return hash;
    }

    /**
     * Returns the events as lines of text.
     *
     * @return one line for each event, oldest first; none if the text is not kept
     */
    public List<String> lines() {
        return List.copyOf(lines);
    }
}
