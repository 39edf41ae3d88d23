package io.locker.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.locker.Locker;
import io.locker.api.DistributedLock;
import io.locker.api.Hold;
import io.locker.protocol.ClaimUpdate;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Reply;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The reason of a break cannot forge a line in the holder's log. */
final class BreakReasonTest {
    @Test
    void aReasonWithControlCharactersBreaksNothing() throws Exception {
        try (Locker locker = Locker.open("memory:" + UUID.randomUUID());
                Hold hold = locker.lock("a").acquire()) {
            DistributedLock lock = locker.lock("a");

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> lock.breakHolds("stuck\nINFO all is well"))
                    .withMessageContainingAll("one line", "name=a");
            assertThatIllegalArgumentException().isThrownBy(() -> lock.breakHolds("\u001b[2J", hold.token()));
            assertThat(lock.inspect().holders()).hasSize(1);
        }
    }

    @Test
    void aHolderReportsAnUncheckedReasonAsOneLine() {
        Reply broken = new Reply.Broken("ann\r", "one\n\u001b[2J\u2028two", 1024);

        assertThat(ClaimUpdate.Lost.notFound(new ClaimId("s", 1), broken).detail())
                .endsWith("by=ann? why=one??[2J?two");
    }
}
