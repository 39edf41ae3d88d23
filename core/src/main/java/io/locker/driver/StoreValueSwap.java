package io.locker.driver;

import io.locker.api.FencingToken;
import io.locker.internal.store.ValueSwap;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.BackendResponse;
import io.locker.protocol.DecodedRecord;
import io.locker.protocol.StoreLockSettings;
import io.locker.spi.LockRecord;
import io.locker.spi.Swap;
import io.locker.spi.SwapResult;
import io.locker.statemachine.LockAttachment;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ValueSwap} as one swap of the store protocol. It grants nothing, so it needs no session, and may leave any
 * inbox as it is: a client that has posted a claim to the free lock makes the next write itself.
 */
final class StoreValueSwap implements ValueSwap {
    private final StoreAdapter adapter;
    private final DecodedRecord read;
    private final long requestedAt;
    private volatile @Nullable Response confirmation;

    private record Response(LockRecord record, long requestedAt) {}

    private StoreValueSwap(StoreAdapter adapter, DecodedRecord read, long requestedAt) {
        this.adapter = adapter;
        this.read = read;
        this.requestedAt = requestedAt;
    }

    /** Returns the swap for a record that was requested at a time on the client's clock, if the record allows one. */
    static Optional<ValueSwap> of(StoreAdapter adapter, DecodedRecord read, long requestedAt) {
        return read.written().hasOnlyValue() && read.coming().hasOnlyValue()
                ? Optional.of(new StoreValueSwap(adapter, read, requestedAt))
                : Optional.empty();
    }

    /** The write of this revision has granted nothing. */
    @Override
    public FencingToken token() {
        return FencingToken.ofRevision(read.record().revision());
    }

    @Override
    public boolean send(String text, Duration keepFor) {
        StoreLockSettings settings = adapter.lockSettings();
        long elapsed = adapter.client().time().nanos() - requestedAt;
        long latest = read.record().now()
                + (elapsed + settings.profile().clockUncertainty().toNanos()) / 1_000;
        LockState next = read.written().copy();
        if (!next.replaceOnlyValue(
                new LockAttachment(text, 0, latest + keepFor.toNanos() / 1_000), settings.limits())) {
            return false;
        }
        Swap swap = new Swap(
                next.name(), read.record().revision(), LockDocumentCodec.encode(next), Swap.Taken.NOTHING, Set.of());
        long sentAt = adapter.client().time().nanos();
        BackendResponse response = adapter.send(new BackendRequest.Write(swap, null), StoreLockDriver.NO_LISTENER);
        if (response instanceof BackendResponse.Failed failed) {
            throw failed.why();
        }
        SwapResult result = ((BackendResponse.Written) response).result();
        confirmation = result.applied() ? new Response(result.record(), sentAt) : null;
        return result.applied();
    }

    @Override
    public Reading written() {
        Response response = Objects.requireNonNull(confirmation);
        return adapter.readingOf(read.written().name(), response.record, response.requestedAt);
    }
}
