package io.locker.internal.holding;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.spi.Backend;
import io.locker.spi.LogBackend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.ServiceBackend;
import io.locker.spi.StoreBackend;
import java.util.Optional;
import java.util.function.Function;

/**
 * The backend that granted a hold, as the client got it, how a guard reads a lock from it, and how a guard reaches the
 * client's observers.
 */
public record HoldOrigin(Backend backend, Function<LockName, LockInfo> reader, Runnable onFrozenTransactionEnded) {

    /** A hold that knows its origin, and how long a guard may wait on its behalf. */
    public interface Known {
        HoldOrigin origin();

        /** Returns the wait time with which the hold was acquired; {@link Long#MAX_VALUE} if there was none. */
        long waitTimeNanos();

        /** Returns the client's request timeout, or what is left of the maximum hold time if that is less. */
        long requestLimitNanos();

        /** Returns the time since the grant, before which no work of this hold can have run. */
        long heldNanos();

        long leaseNanos();
    }

    /** Returns the origin of a hold or of a view of it; empty for an application's own implementation. */
    public static Optional<HoldOrigin> of(Hold hold) {
        return known(hold).map(Known::origin);
    }

    /** Returns the hold behind a view; empty for an application's own implementation. */
    public static Optional<Known> known(Hold hold) {
        if (hold instanceof ForwardingHold view) {
            return known(view.delegate());
        }
        return hold instanceof Known known ? Optional.of(known) : Optional.empty();
    }

    /** Returns the id of a backend in memory; empty for any other. */
    public Optional<String> memoryId() {
        Object part = switch (backend) {
            case StoreBackend store -> store.sessions();
            case PartitionedLog log -> log.partitions().getFirst();
            case LogBackend _, ServiceBackend _ -> backend;
        };
        return part instanceof InMemory memory ? Optional.of(memory.id()) : Optional.empty();
    }

    /** Returns whether the locks are divided among several logs, each of which counts its own tokens. */
    public boolean isPartitioned() {
        return backend instanceof PartitionedLog log && log.partitions().size() > 1;
    }

    /**
     * Asks the backend whether it still lists a valid hold, which then has had no successor. Returns false if the
     * backend does not say.
     */
    public boolean confirms(Hold hold) {
        try {
            // The backend knows only the revision, and not the hand-overs inside this process.
            return hold.isValid()
                    && reader.apply(hold.name()).holders().stream()
                            .anyMatch(holder -> holder.session().equals(hold.session())
                                    && holder.token().revision() == hold.token().revision())
                    && hold.isValid();
        } catch (LockException | IllegalStateException unreachableOrClosed) {
            return false;
        }
    }
}
