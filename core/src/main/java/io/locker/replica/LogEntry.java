package io.locker.replica;

import io.locker.statemachine.Command;
import java.util.List;
import java.util.Optional;

/**
 * One entry of a log: the commands that one participant appended together.
 *
 * @param writer the participant
 * @param number the participant's sequence number; an entry that is appended again keeps its commands and has a greater
 *     number
 * @param commands the commands to apply, in order
 * @param mark whether a snapshot is to be taken at this entry
 * @param digest the digest of the table at an earlier mark
 */
public record LogEntry(String writer, long number, List<Command> commands, boolean mark, Optional<Digest> digest) {
    /**
     * Creates an instance with a copy of the given list.
     *
     * @param writer the participant
     * @param number the participant's sequence number
     * @param commands the commands to apply
     * @param mark whether a snapshot is to be taken at this entry
     * @param digest the digest of the table at an earlier mark
     */
    public LogEntry {
        commands = List.copyOf(commands);
    }

    /**
     * The digest of a lock table at a mark.
     *
     * @param index the index of the mark
     * @param hash a hash of the whole table
     */
    public record Digest(long index, long hash) {}
}
