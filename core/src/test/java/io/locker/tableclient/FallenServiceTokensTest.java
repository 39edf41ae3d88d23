package io.locker.tableclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Command;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A client does not hand out the tokens of a service that has lost data. */
final class FallenServiceTokensTest {
    private final ServiceClientFixture service = new ServiceClientFixture();
    private final ServiceClientFixture.Client client = service.join();

    private long nextToken() {
        ClaimId claim = client.acquire("a1");
        service.pass(Duration.ofMillis(100));
        client.release(claim);
        service.settle();
        return client.token(claim);
    }

    @Test
    void grantsAreRejectedUntilTheTokensAreRaised() {
        client.open("a1");
        service.apply(new Command.RaiseTokens(5_000_000));
        long before = nextToken();
        client.disconnect();
        service.forget("a1");

        assertThat(nextToken()).isZero();
        assertThat(client.serviceClient.takeWarning()).startsWith("The backend's tokens have decreased");
        assertThat(service.table.locks()).isEmpty();

        service.apply(new Command.RaiseTokens(6_000_000));
        assertThat(nextToken()).isGreaterThan(before);
    }
}
