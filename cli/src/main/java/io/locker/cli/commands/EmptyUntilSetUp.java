package io.locker.cli.commands;

import io.locker.api.BackendUnavailableException;
import io.locker.api.FencingToken;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import io.locker.internal.setup.NotSetUp;
import io.locker.ui.model.LockSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A source that shows a missing store as an empty one, for an address that cannot be mistyped. */
record EmptyUntilSetUp(LockSource source) implements LockSource {
    @Override
    public String address() {
        return source.address();
    }

    @Override
    public List<LockName> names(String after, int limit) {
        return read(() -> source.names(after, limit), List.of());
    }

    @Override
    public List<LockStatus> statusOf(List<LockName> names) {
        return read(
                () -> source.statusOf(names),
                names.stream().map(LockChanges::unused).toList());
    }

    @Override
    public boolean hasClock() {
        return read(source::hasClock, true);
    }

    @Override
    public boolean hasQueues() {
        return source.hasQueues();
    }

    @Override
    public Optional<String> breakReason(LockName name, FencingToken token) {
        return source.breakReason(name, token);
    }

    @Override
    public boolean breakHolds(LockName name, String reason, FencingToken token) {
        return read(() -> source.breakHolds(name, reason, token), false);
    }

    private static <T> T read(Supplier<T> call, T ifMissing) {
        try {
            return call.get();
        } catch (BackendUnavailableException e) {
            if (NotSetUp.caused(e)) {
                return ifMissing;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        source.close();
    }
}
