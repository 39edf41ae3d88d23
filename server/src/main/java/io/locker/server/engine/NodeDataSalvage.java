package io.locker.server.engine;

import io.locker.server.log.LogException;
import io.locker.server.log.LogStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** A state machine that recovers the initial state of a new log from a node's remaining data. */
public final class NodeDataSalvage implements LogStateMachine {
    private final ServerCore core = new ServerCore("", "", ServerLimits.defaults());

    private NodeDataSalvage() {}

    /**
     * Reads the data of a node.
     *
     * @param log a function that loads and applies all data to a state machine, and returns the last term
     * @return the table, marked so that tokens are raised
     * @throws LogException if the data are empty or unreadable
     */
    public static Backup.InitialLogState read(ToLongFunction<LogStateMachine> log) {
        NodeDataSalvage remains = new NodeDataSalvage();
        long term = Math.max(1, log.applyAsLong(remains));
        ReplicatedLockTable served = remains.core.served();
        if (served.index() == 0) {
            throw new LogException("The data directory has no entries.", null);
        }
        return Backup.beginning(new Backup.Position(served.index(), term), served);
    }

    @Override
    public void apply(long index, byte[] entry) {
        core.apply(index, ServerLogEntry.decode(entry), 0);
    }

    @Override
    public void load(InputStream in) throws IOException {
        core.served().load(in);
    }

    @Override
    public void becameLeader(long term) {}

    @Override
    public void lostLeadership() {}

    @Override
    public void leaderChanged(Optional<String> leader) {}

    @Override
    public Image save() {
        return core.served().image();
    }

    @Override
    public void stopped(LogException why) {
        throw why;
    }
}
