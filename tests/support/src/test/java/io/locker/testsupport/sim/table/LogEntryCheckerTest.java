package io.locker.testsupport.sim.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.replica.LogEntryCodec;
import io.locker.statemachine.Command;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.StateMachineLimits;
import org.junit.jupiter.api.Test;

final class LogEntryCheckerTest {

    @Test
    void aClaimThatRejoinsAQueueHasLostItsPlace() {
        String entry = """
                locker-log 1 p 1
                open a 1000000
                open b 1000000
                open c 1000000
                acquire a 1 0 lock queue a/1 exclusive
                acquire b 1 0 lock queue b/1 exclusive
                close b
                acquire c 1 0 lock queue c/1 exclusive
                open b 1000000
                acquire b 2 0 lock queue b/1 exclusive
                release a 2 0 a/1 0""";
        LockTable table = new LockTable(1, StateMachineLimits.defaults());
        LogEntryChecker checker = new LogEntryChecker(token -> {});

        for (Command command : LogEntryCodec.decode(entry).commands()) {
            checker.applied(table, command, table.apply(1, command));
        }

        assertThat(table.lock(new LockName("lock")).orElseThrow().queue())
                .extracting(claim -> claim.id().session())
                .containsExactly("b");
    }
}
