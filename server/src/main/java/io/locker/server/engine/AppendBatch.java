package io.locker.server.engine;

import io.locker.statemachine.Command;
import java.util.List;

/**
 * An entry of this node, with the calls that it contains.
 *
 * <p>No timer fills an entry: it takes the calls that have arrived, up to its limits. The leader applies what it reads
 * back from the log, and not these calls. Otherwise a bug in the encoding would stay hidden until another node leads.
 *
 * @param number its sequence number among this node's entries
 * @param term the term in which it may be appended
 * @param time its time in microseconds
 * @param chores the server's own commands, which come first
 * @param calls the calls of clients, one command each
 */
record AppendBatch(long number, long term, long time, List<Command> chores, List<ClientCall> calls) {}
