package io.locker.client;

import io.locker.api.Hold;
import io.locker.api.LockInfo;
import io.locker.api.Ticket;
import io.locker.driver.ClientThreads;
import io.locker.hold.LockFailureTranslator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;

/** A place in the queue of a store. */
final class ClientTicket implements Ticket {
    private final AcquireAttempt acquiring;
    private final ClientThreads threads;
    private final long number;
    private final CompletableFuture<Hold> turn;
    private final AtomicReference<TicketState> fate = new AtomicReference<>(TicketState.OPEN);

    /** Whether the caller has taken the hold or cancelled the ticket; the first call wins. */
    private enum TicketState {
        OPEN,
        TAKEN,
        GIVEN_BACK
    }

    ClientTicket(AcquireAttempt acquiring, ClientThreads threads, long number, CompletableFuture<Hold> turn) {
        this.threads = threads;
        this.acquiring = acquiring;
        this.number = number;
        this.turn = turn;
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public int position() {
        return acquiring.position();
    }

    @Override
    public List<LockInfo.Holder> holdersInFront() {
        return turn.isDone() ? List.of() : acquiring.seen().holders();
    }

    @Override
    public CompletableFuture<Hold> onTurn() {
        fate.compareAndSet(TicketState.OPEN, TicketState.TAKEN);
        return turn;
    }

    @Override
    public Hold await() throws InterruptedException {
        if (!turn.isDone() && threads.isCallbackThread()) {
            throw new IllegalStateException(
                    "A callback must not call await, because that would deadlock; use onTurn(). name="
                            + acquiring.name().value());
        }
        try {
            Hold hold = turn.get();
            if (fate.compareAndSet(TicketState.OPEN, TicketState.TAKEN) || fate.get() == TicketState.TAKEN) {
                return hold;
            }
            throw new CancellationException(
                    "The ticket was cancelled. name=" + hold.name().value());
        } catch (ExecutionException e) {
            throw LockFailureTranslator.of(acquiring.name(), e.getCause());
        }
    }

    @Override
    public void cancel() {
        if (!turn.cancel(false)
                && !turn.isCompletedExceptionally()
                && fate.compareAndSet(TicketState.OPEN, TicketState.GIVEN_BACK)) {
            turn.join().close();
        }
    }

    @Override
    public void close() {
        cancel();
    }
}
