package io.locker.server.groups;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** A directory service that knows who is in a group. */
interface UserGroupDirectory {
    /** How long to wait for an answer. */
    Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * Asks for the members of groups.
     *
     * @return the users of each group that exists
     * @throws IOException if the directory gives no whole answer
     */
    Map<String, Set<String>> members(Set<String> groups) throws IOException;

    /** Says whether the answers travel by TLS or stay on this machine, so that nobody on the way can forge them. */
    boolean isProtected();
}
