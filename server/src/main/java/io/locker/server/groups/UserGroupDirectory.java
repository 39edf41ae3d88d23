package io.locker.server.groups;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** A directory service that provides the members of groups. */
interface UserGroupDirectory {
    /** How long to wait for an answer. */
    Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Asks for the users of each of the groups that exists.
     *
     * @throws IOException if the directory gives no complete response
     */
    Map<String, Set<String>> members(Set<String> groups) throws IOException;

    /** Returns whether responses use TLS or stay on this machine, so that they cannot be forged in transit. */
    boolean isProtected();
}
