package io.locker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LockRecord.InboxEntry;
import java.util.List;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartialInboxTest {
    private static final String UUID = "01234567-89ab-cdef-0123-456789abcdef";
    private static final InboxEntry FIRST = new InboxEntry("r-" + UUID.replace('0', 'f') + "-0000000009", "first");
    private static final InboxEntry SECOND = new InboxEntry("r-" + UUID + "-0000000010", "second");
    private static final InboxEntry THIRD = new InboxEntry("r-" + UUID + "-9999999999", "third");
    private static final InboxEntry TAKEN = new InboxEntry("r-" + UUID + "-0000000001", "taken");

    private final PartialInbox inbox = new PartialInbox("/a", List.of(THIRD.id(), "m-" + UUID, FIRST.id(), SECOND.id()))
            .with(List.of(TAKEN, SECOND));

    @Test
    void onlyUnseenRequestsAreRead() {
        assertThat(inbox.missing()).map(Op::getPath).containsExactly("/a/" + FIRST.id(), "/a/" + THIRD.id());
    }

    @Test
    void seenAndReadRequestsAreInOrderOfArrival() {
        assertThat(inbox.completedBy(List.of(data(FIRST), data(THIRD)))).contains(List.of(FIRST, SECOND, THIRD));
    }

    @Test
    void aRequestThatASwapHasTakenLeavesNoInbox() {
        assertThat(inbox.completedBy(List.of(new OpResult.ErrorResult(Code.NONODE.intValue()), data(THIRD))))
                .isEmpty();
    }

    @Test
    void aReadWithoutAResponseLeavesNoInbox() {
        assertThat(inbox.completedBy(List.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "r-" + UUID,
                "m-" + UUID + "0",
                "m-" + UUID + "-0000000001",
                "m-01234567-89AB-CDEF-0123-456789ABCDEF",
                "r-" + UUID + "00000000001",
                "r-" + UUID + "-000000001",
                "r-" + UUID + "--000000001",
                "r-" + UUID + "-000000000a"
            })
    void aChildThatLockerHasNotNamedIsRefused(String child) {
        assertThatThrownBy(() -> new PartialInbox("/a", List.of(child)))
                .isInstanceOf(BackendUnavailableException.class);
    }

    private static OpResult data(InboxEntry entry) {
        return new OpResult.GetDataResult(entry.request().getBytes(UTF_8), new Stat());
    }
}
