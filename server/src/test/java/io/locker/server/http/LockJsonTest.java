package io.locker.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.LockName;
import io.locker.server.http.request.Json;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Command.RequestId;
import io.locker.statemachine.Demand;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.StateMachineLimits;
import io.locker.tableclient.ServiceMessageTranslator;
import org.junit.jupiter.api.Test;

class LockJsonTest {
    private final LockName name = new LockName("orders/42");
    private final LockTable table = new LockTable(1_000, StateMachineLimits.defaults());

    @Test
    void showsTheValueThatIsAttached() {
        ClaimId id = new ClaimId("s", 1);
        table.apply(1_000, new Command.OpenSession("s", "me", 1));
        Claim claim = Claim.of(id, Demand.exclusive(), new ClaimOrigin("web-1", "nightly", ""));
        table.apply(1_000, new Command.Acquire(new RequestId("s", 1, 0), name, claim, true));
        table.apply(1_000, new Command.Attach(new RequestId("s", 2, 0), id, "half", 0));
        String json = Json.text(
                LockJson.lock(name, new ServiceMessageTranslator(table).looked(0, name, 10, 1_000, 3_001_000)));
        assertThat(json).contains("\"value\":{\"text\":\"half\",\"ageMillis\":3000}");
        assertThat(json).contains("\"holder\":\"web-1\"").contains("\"heldForMillis\":3000");
        assertThat(json).contains("\"token\":\"1025024\"");
    }
}
