package io.locker.testkit.sim.world;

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
     * @param timeline the time of the world
     * @param keepsText whether to keep the text too
     */
    public Trace(EventScheduler timeline, boolean keepsText) {
        this.timeline = timeline;
        this.keepsText = keepsText;
    }

    /**
     * Records an event with a numeric detail.
     *
     * @param what what it is, in constant words
     * @param who whom it happened to, as a number
     * @param detail a number that says more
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
     * @param what what it is, in constant words
     * @param who whom it happened to, as a number
     * @param text what says more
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
     * @param what what it is, in constant words
     * @param who whom it happened to, as a number
     * @param detail what says more; not part of the hash, because making a text of it takes long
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
