package io.locker.internal.holding;

import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.api.LockInfo;
import io.locker.api.LockName;
import io.locker.spi.Backend;
import io.locker.spi.PartitionedLog;
import io.locker.spi.StoreBackend;
import java.util.Optional;
import java.util.function.Function;

/** The backend that granted a hold, as the client got it, and how a guard reads a lock from it. */
public record HoldOrigin(Backend backend, Function<LockName, LockInfo> reader) {

    /** A hold that knows its origin, and how long a guard may wait on its behalf. */
    public interface Known {
        HoldOrigin origin();

        /** Returns the wait time with which the hold was acquired; {@link Long#MAX_VALUE} if there was none. */
        long waitTimeNanos();

        /** Returns the client's request timeout, or what is left of the maximum hold time if that is less. */
        long requestLimitNanos();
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
        Object part = backend instanceof StoreBackend store
                ? store.sessions()
                : backend instanceof PartitionedLog log ? log.partitions().get(0) : backend;
        return part instanceof InMemory memory ? Optional.of(memory.id()) : Optional.empty();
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
