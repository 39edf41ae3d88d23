package io.locker.server.command;

import java.security.Security;

/**
 * Shortens Java's cache of host names to a second, unless the operator has configured it. By default, a node would call
 * a peer's old IP address for 30 seconds, and would not look for the name of a restarting pod for 10.
 */
final class DnsCachePolicy {
    private static final String SECONDS = "1";
    private static final String TTL = "sun.net.inetaddr.ttl";
    private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";

    /** The value in the JDK's own {@code java.security}. */
    private static final String DEFAULT_NEGATIVE_SECONDS = "10";

    private DnsCachePolicy() {}

    /**
     * Sets the policy, which Java reads once, at the first look-up. A security property overrides a system property.
     */
    static void apply() {
        System.setProperty(TTL, System.getProperty(TTL, SECONDS));
        if (DEFAULT_NEGATIVE_SECONDS.equals(Security.getProperty(NEGATIVE_TTL))) {
            Security.setProperty(NEGATIVE_TTL, System.getProperty("sun.net.inetaddr.negative.ttl", SECONDS));
        }
    }
}
