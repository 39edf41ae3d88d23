package io.locker.jdbc.failover;

/**
 * A database server as far as a failover concerns it. No text contains a space.
 *
 * @param id what a restart keeps, and a promotion or a move changes
 * @param family what a server shares with its standbys
 * @param waitsForStandbys whether a commit is confirmed only when a standby or a group has it
 */
public record Server(String id, String family, boolean waitsForStandbys) {
    /** Returns whether this server may lack commits that a former one has confirmed. */
    boolean mayLackCommitsOf(Server former) {
        return !id.equals(former.id) && !(former.waitsForStandbys && family.equals(former.family));
    }
}
