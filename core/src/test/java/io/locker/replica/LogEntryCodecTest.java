package io.locker.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.LockMode;
import io.locker.api.LockName;
import io.locker.replica.LogEntry.Digest;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.UnreadableDataException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The text of an entry says all that the entry says, and what is unknown is refused. */
final class LogEntryCodecTest {
    private static final ClaimId CLAIM = new ClaimId("s1", 7);
    private static final RequestId REQUEST = new RequestId("s1", 9, 8);
    private static final LockName LOCK = new LockName("orders/42");

    private static LogEntry entry(List<Command> commands) {
        return new LogEntry("web 1", 12, commands, false, Optional.empty());
    }

    @Test
    void everyCommandComesBackAsItWas() {
        Claim claim = new Claim(
                CLAIM,
                Demand.exclusive(),
                new ClaimOrigin("a b", "two\nlines", "me"),
                "",
                List.of(new LockName("other")));
        LogEntry all = entry(List.of(
                new Command.OpenSession("s1", "host 1", 4_000_000),
                new Command.Heartbeat("s1"),
                new Command.CloseSession("s1"),
                new Command.ExpireSession("s2", 3, 1),
                new Command.NewTerm(2),
                new Command.Tick(),
                new Command.RaiseTokens(77),
                new Command.Acquire(REQUEST, LOCK, claim, true),
                new Command.Acquire(REQUEST, LOCK, Claim.of(CLAIM, Demand.permits(2, 3), ClaimOrigin.NONE), false),
                new Command.Withdraw(REQUEST, CLAIM),
                new Command.Release(REQUEST, CLAIM, 5),
                new Command.ReleaseOne(REQUEST, CLAIM, LOCK),
                new Command.Convert(REQUEST, CLAIM, LockMode.UPDATE, false),
                new Command.Settle(REQUEST, CLAIM, Map.of(new ClaimId("s2", 1), "done", new ClaimId("s3", 1), "")),
                new Command.Attach(REQUEST, CLAIM, "a value", 9),
                new Command.BreakHolds(LOCK, "admin", "it is stuck", 1024)));

        assertThat(LogEntryCodec.decode(LogEntryCodec.encode(all))).isEqualTo(all);
    }

    @Test
    void marksAndDigestsComeBackAsTheyWere() {
        LogEntry mark = new LogEntry("w", 1, List.of(), true, Optional.of(new Digest(40, -3)));

        assertThat(LogEntryCodec.decode(LogEntryCodec.encode(mark))).isEqualTo(mark);
    }

    @Test
    void anUnknownVersionIsNamedInTheError() {
        assertThatThrownBy(() -> LogEntryCodec.decode("locker-log 2 w 1\nbeat s1"))
                .isInstanceOf(UnreadableDataException.class)
                .hasMessageContaining("version=2")
                .hasMessageContaining("known=1");
    }

    @Test
    void unknownContentIsRefused() {
        assertThatThrownBy(() -> LogEntryCodec.decode("hello"))
                .isInstanceOf(UnreadableDataException.class)
                .hasMessageContaining("The entry was not written by this version of Locker. begins=hello");
        assertThatThrownBy(() -> LogEntryCodec.decode("locker-log 1 w 1\ndance s1"))
                .isInstanceOf(UnreadableDataException.class)
                .hasMessageContaining("This version of Locker does not support this type of command. command=dance");
        assertThatThrownBy(() -> LogEntryCodec.decode("locker-log 1 w 1\nbeat s1 twice"))
                .isInstanceOf(UnreadableDataException.class);
    }
}
