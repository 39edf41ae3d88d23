package io.locker.api;

/**
 * The event that Spring or Quarkus publishes before it calls a {@code @WhileLeader} method, on that method's thread. If
 * a listener throws, the method is not called, and the lead has failed.
 *
 * @param election the name of the election
 * @param leadership the leadership that has started
 */
public record LeadershipStarted(String election, Leadership leadership) {}
