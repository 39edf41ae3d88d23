package io.locker.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.replica.LogEntryCodec;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.statemachine.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** A node's core, with a log and a clock that the test controls. */
abstract class SteppedCore {
    static final long SECOND = 1_000_000_000L;

    final ServerCore core;
    final ArrayDeque<AppendBatch> appended = new ArrayDeque<>();
    long now = 5 * SECOND;
    private long index;
    private long ids;

    SteppedCore() {
        this(ServerLimits.defaults());
    }

    SteppedCore(ServerLimits limits) {
        core = new ServerCore("n1", "n1/1/2", limits);
    }

    /** Collects the entries that the core wants to append, without applying them. */
    int append() {
        int count = 0;
        for (AppendBatch batch = core.next(now); batch != null; batch = core.next(now)) {
            appended.add(batch);
            count++;
        }
        return count;
    }

    void applyNext() {
        index++;
        core.apply(index, ServerLogEntry.decode(ServerLogEntry.encode(appended.remove(), "n1/1/2")), now);
    }

    void run() {
        append();
        while (!appended.isEmpty()) {
            applyNext();
            append();
        }
    }

    void lead(long term) {
        core.leads(term, now, 1_000_000);
        run();
    }

    long say(ClientConnectionState connection, Command command) {
        return say(connection, command, false);
    }

    long say(ClientConnectionState connection, Command command, boolean mayDefer) {
        ids++;
        boolean beats = command instanceof Command.Heartbeat;
        core.receive(
                new ClientCall(
                        connection,
                        new ServiceCall.ExecuteCommand(ids, command, mayDefer),
                        beats ? "" : LogEntryCodec.line(command)),
                now);
        return ids;
    }

    void confirm() {
        long checkNumber = core.beginQuorumCheck();
        assertThat(checkNumber).isNotZero();
        core.confirmed(checkNumber, true, now);
    }

    static List<ServiceMessage> heard(ClientConnectionState connection) {
        return new ArrayList<>(connection.takeOutgoing());
    }

    ClientConnectionState lineWith(String session, long leaseSeconds) {
        ClientConnectionState connection = core.open();
        say(connection, new Command.OpenSession(session, "tests", leaseSeconds * 1_000_000));
        run();
        heard(connection);
        return connection;
    }
}
