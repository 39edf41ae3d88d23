package io.locker.tableclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.statemachine.ClaimId;
import org.junit.jupiter.api.Test;

final class PendingRequestsTest {
    @Test
    void droppingAClaimRemovesItsSentAndUnsentRequestsAndNoOthers() {
        PendingRequests requests = new PendingRequests();
        ClaimId lost = new ClaimId("a1", 1);
        ClaimId other = new ClaimId("a1", 2);
        requests.withdraw(lost, lost);
        assertThat(requests.take(0)).isNotNull();
        requests.withdraw(lost, lost);
        requests.withdraw(other, other);

        requests.dropAll(lost);

        assertThat(requests.all()).extracting(pending -> pending.at).containsExactly(other);
        assertThat(requests.take(0)).isSameAs(requests.all().get(0));
        assertThat(requests.hasUnsent()).isFalse();
    }
}
