package io.locker.testkit.fault;

/** A kind of fault that a subject may be able to inject. */
public enum Fault {
    /**
     * A disconnection, injected by {@link ClientFaultInjector#cutOff()} and ended by
     * {@link ClientFaultInjector#reconnect()}.
     */
    CUT_OFF,
    /**
     * A pause, injected by {@link ClientFaultInjector#pause()} or {@link ClientFaultInjector#sleep()} and ended by
     * {@link ClientFaultInjector#resume()}.
     */
    PAUSE,
    /** Lost wake-ups, injected by {@link ClientFaultInjector#dropWakeUps(boolean)}. */
    LOST_WAKE_UPS,
    /** Lost responses, injected by {@link ClientFaultInjector#loseReplies(int)}. */
    LOST_REPLIES,
    /** Delayed writes, injected by {@link ClientFaultInjector#delayWrites(int, java.time.Duration)}. */
    LATE_WRITES,
    /** Delayed responses, injected by {@link ClientFaultInjector#delayReplies(java.time.Duration)}. */
    SLOW_REPLIES,
    /** Failed heartbeats, injected by {@link ClientFaultInjector#failBeats(int)}. */
    FAILED_BEATS,
    /** {@link ClientFaultInjector#calls()}. */
    COUNTED_CALLS
}
