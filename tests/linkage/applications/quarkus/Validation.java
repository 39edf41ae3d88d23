package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.quarkus.Locked;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.NotNull;

/** Validation encloses the lock, for which Locker reads private fields of the container. */
@ApplicationScoped
public class Validation implements Main.Style {
    @Inject
    Locker locker;

    @Locked("{name}")
    @Transactional
    String validated(@NotNull String name, @NotNull String other) {
        return Expect.stateOf(locker, name);
    }

    @Override
    public void check() throws Exception {
        try (Hold busy = locker.lock("taken").acquire()) {
            Expect.failure(ConstraintViolationException.class, () -> validated("taken", null));
            Expect.failure(ConstraintViolationException.class, () -> validated(null, "other"));
        }
        Expect.equal(false, validated("taken", "other").equals("free"));
    }
}
