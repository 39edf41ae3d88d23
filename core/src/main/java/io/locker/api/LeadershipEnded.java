package io.locker.api;

import java.util.Optional;

/**
 * The event that follows each {@link LeadershipStarted}, on the same thread, when the method has ended. The next leader
 * waits for the listeners as it does for the method. Their exceptions are logged.
 *
 * @param election the name of the election
 * @param token the token of the leadership
 * @param end how the leadership ended
 * @param failure what the method threw while it was leading; empty if the lead has not failed
 */
public record LeadershipEnded(String election, FencingToken token, LeadershipEnd end, Optional<Throwable> failure) {}
