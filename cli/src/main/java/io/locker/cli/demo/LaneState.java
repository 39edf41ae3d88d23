package io.locker.cli.demo;

/** What somebody is doing between two events. */
enum LaneState {
    /** Does not want the locker now. */
    AWAY(""),
    /** Has the locker open, and no lock. */
    OPEN("open"),
    /** Waits for the lock. */
    WAITS("waits"),
    /** Holds the lock. */
    HOLDS("has lock"),
    /** Is frozen. */
    ASLEEP("asleep with the lock"),
    /** Is frozen, and the lock has passed to somebody else. */
    EXPIRED("asleep, the lease is over"),
    /** Was frozen, and goes on as if nothing had happened. */
    LATE("goes on"),
    /** The locker is taken by a guest, who has no lane of his own. */
    TAKEN("held by " + Act.GUEST),
    /** The guest was killed, and nobody else has the lock yet. */
    DEAD(Act.GUEST + " dies");

    private final String label;

    LaneState(String label) {
        this.label = label;
    }

    /** Returns what it is called; empty if it speaks for itself. */
    String label() {
        return label;
    }

    /** Returns what somebody does after an event, which may be of his own or of another. */
    LaneState after(DemoEvent event, String lane) {
        boolean granted = event.kind() == DemoEvent.Kind.GRANTED;
        if (event.kind() == DemoEvent.Kind.ENDED) {
            return AWAY;
        }
        if (!event.lane().equals(lane)) {
            return granted && this == ASLEEP ? EXPIRED : granted && this == DEAD ? AWAY : this;
        }
        if (lane.equals(DemoEvent.LOCKER)) {
            return granted ? TAKEN : event.kind() == DemoEvent.Kind.KILLED ? DEAD : this;
        }
        return afterOwn(event);
    }

    private LaneState afterOwn(DemoEvent event) {
        return switch (event.kind()) {
            case WAITS -> WAITS;
            case GRANTED -> HOLDS;
            case OPENED -> this == AWAY ? OPEN : this;
            case ASLEEP -> ASLEEP;
            case AWAKE -> LATE;
            case KILLED -> DEAD;
            case PUT -> this == OPEN ? AWAY : this;
            case REFUSED -> this;
            case BEGAN, RELEASED, LOST, SETTLED, ENDED -> AWAY;
        };
    }
}
