package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.quarkus.CurrentHolds;
import io.locker.quarkus.Locked;
import io.locker.quarkus.OnBusy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Methods that wait for their lock, and that skip. */
@ApplicationScoped
public class Methods implements Main.Style {
    @Inject
    Locker locker;

    @Inject
    CurrentHolds holds;

    @Locked("stock/{item}")
    String add(String item) {
        return Expect.stateOf(locker, holds.get().name().value());
    }

    @Locked(value = "busy", onBusy = OnBusy.SKIP)
    Optional<String> skip() {
        return Optional.of("ran");
    }

    @Override
    public void check() {
        Expect.equal("held", add("tea"));
        Expect.equal("free", Expect.stateOf(locker, "stock/tea"));
        try (Hold busy = locker.lock("busy").tryAcquire().orElseThrow()) {
            Expect.equal(Optional.empty(), skip());
        }
    }
}
