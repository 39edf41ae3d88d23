package io.locker.replica;

import io.locker.statemachine.Command;
import java.util.List;
import java.util.Optional;

/**
 * One entry of a log: the commands that one participant appended together, to be applied in order.
 *
 * @param number the participant's sequence number; an entry that is appended again keeps its commands and has a greater
 *     number
 * @param mark whether a snapshot is to be taken at this entry
 * @param digest the digest of the table at an earlier mark
 */
public record LogEntry(String writer, long number, List<Command> commands, boolean mark, Optional<Digest> digest) {
    /** Creates an instance with a copy of the given list. */
    public LogEntry {
        commands = List.copyOf(commands);
    }

    /** The hash of a whole lock table at the mark with the given index. */
    public record Digest(long index, long hash) {}
}
