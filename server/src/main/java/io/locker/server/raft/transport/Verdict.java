package io.locker.server.raft.transport;

/** What happens to the call of another node. */
public enum Verdict {
    /** The call may reach SOFAJRaft. */
    ADMITTED,
    /** The call is refused, because the caller's cluster is not known yet. Raft repeats it. */
    UNDECIDED,
    /** The call is refused, because it comes from another cluster. */
    FOREIGN
}
