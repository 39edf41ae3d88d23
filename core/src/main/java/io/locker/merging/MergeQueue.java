package io.locker.merging;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.LimitReachedException;
import io.locker.api.LockName;
import io.locker.api.OperationId;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.payload.TextSize;
import io.locker.merging.WorkFormat.Numbered;
import io.locker.merging.WorkFormat.Parcel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations that this client has submitted on one name, and what is known about each. Operations that arrive while
 * a claim waits go with its turn or with the next claim. This class is thread-safe.
 */
final class MergeQueue {
    private final MergeContext context;
    private final LockName name;
    private final BatchLinger linger;

    private final Object mutex = new Object();

    @GuardedBy("mutex")
    private final Deque<Submission> gathered = new ArrayDeque<>();
    /** The operations whose callers wait, by number. */
    @GuardedBy("mutex")
    private final NavigableMap<Long, Submission> open = new TreeMap<>();

    @GuardedBy("mutex")
    private boolean running;

    @GuardedBy("mutex")
    private boolean dropped;

    MergeQueue(MergeContext context, LockName name) {
        this.context = context;
        this.name = name;
        linger = new BatchLinger(context.claims().threadTime());
    }

    LockName name() {
        return name;
    }

    /** Adds and numbers an operation. Returns null if this queue has been dropped. */
    @Nullable
    Submission add(String text, MergeWorkerConfig work, boolean hasLimit) {
        synchronized (mutex) {
            if (dropped) {
                return null;
            }
            if (open.size() >= work.mostWaiting()) {
                throw new LimitReachedException("This client has too many waiting operations. name=" + name.value()
                        + " waiting=" + open.size() + " limit=" + work.mostWaiting());
            }
            OperationId id = new OperationId(context.client(), context.numbers().incrementAndGet());
            Submission submission = new Submission(id, text, work, hasLimit);
            open.put(id.number(), submission);
            gathered.add(submission);
            linger.submitted();
            return submission;
        }
    }

    /** Returns whether the caller must start the claim loop, which runs until {@link #takeForClaim} returns nothing. */
    boolean begin() {
        synchronized (mutex) {
            boolean begins = !running && !dropped;
            running |= begins;
            return begins;
        }
    }

    /** Stops accepting operations if the queue is unused, and returns whether it has stopped. */
    boolean drop() {
        synchronized (mutex) {
            dropped |= !running && open.isEmpty();
            return dropped;
        }
    }

    boolean isEmpty() {
        synchronized (mutex) {
            return open.isEmpty();
        }
    }

    List<Submission> pending() {
        synchronized (mutex) {
            return List.copyOf(open.values());
        }
    }

    /** Returns the least number that a caller still waits for, or that a later operation can get. */
    long leastOpen() {
        synchronized (mutex) {
            return open.isEmpty() ? context.numbers().get() + 1 : open.firstKey();
        }
    }

    /** Removes as many operations as fit into a claim and its result, but at least one if there is any. */
    List<Submission> takeForClaim(int maxBytes) {
        linger.await();
        synchronized (mutex) {
            List<Submission> taken = new ArrayList<>();
            long there = 200;
            long back = 0;
            long bytes = 0;
            while (!gathered.isEmpty()) {
                Submission next = gathered.element();
                there += next.text().length() + WorkFormat.OVERHEAD;
                back += next.work().longestResult() + WorkFormat.OVERHEAD;
                bytes += TextSize.escapedBytes(next.text());
                if (!taken.isEmpty() && (there > WorkFormat.ROOM || back > WorkFormat.ROOM || bytes > maxBytes)) {
                    break;
                }
                taken.add(gathered.remove());
            }
            running = !taken.isEmpty();
            return taken;
        }
    }

    /** Removes the operations that have arrived since the claim was sent. */
    List<Submission> takeGathered() {
        linger.await();
        return takeAll();
    }

    private List<Submission> takeAll() {
        synchronized (mutex) {
            List<Submission> taken = List.copyOf(gathered);
            gathered.clear();
            return taken;
        }
    }

    /** Marks operations as part of a claim, and returns those whose callers still wait. */
    List<Submission> markSent(List<Submission> operations) {
        synchronized (mutex) {
            List<Submission> awaited = new ArrayList<>();
            for (Submission one : operations) {
                if (isOpen(one)) {
                    one.sent = true;
                    awaited.add(one);
                }
            }
            return awaited;
        }
    }

    String encode(List<Submission> operations) {
        MergeWorkerConfig work = operations.getFirst().work();
        List<Numbered> numbered = operations.stream()
                .map(one -> new Numbered(one.id().number(), one.text()))
                .toList();
        return WorkFormat.encode(
                new Parcel(work.kind(), context.client(), leastOpen(), work.longestResult(), numbered));
    }

    /** Records that a claim no longer waits, and whether another holder may have seen it. */
    void onClaimEnded(List<Submission> operations, boolean wasVisible) {
        synchronized (mutex) {
            for (Submission one : operations) {
                one.maybeApplied |= one.sent && wasVisible;
                one.sent = false;
            }
        }
    }

    /** Records that the worker is about to get an operation. Returns false if its caller has left. */
    boolean markStarted(Submission one) {
        synchronized (mutex) {
            one.maybeApplied |= isOpen(one);
            return isOpen(one);
        }
    }

    boolean mayBeApplied(Submission one) {
        synchronized (mutex) {
            return one.sent || one.maybeApplied;
        }
    }

    @GuardedBy("mutex")
    private boolean isOpen(Submission one) {
        return open.containsKey(one.id().number());
    }

    /**
     * Delivers an outcome. Holders refuse an operation that was given up, even if an earlier holder has applied it, so
     * only a result may replace the exception of a caller that is leaving.
     */
    void complete(Submission one, OperationOutcome outcome) {
        boolean wasOpen = forget(one);
        linger.answered();
        if (wasOpen || outcome.isResult()) {
            one.answer().complete(outcome);
        }
    }

    private boolean forget(Submission one) {
        synchronized (mutex) {
            return open.remove(one.id().number()) != null;
        }
    }

    /** Returns operations to the front of the queue, with the same ids. */
    void putBack(List<Submission> operations) {
        synchronized (mutex) {
            for (int i = operations.size() - 1; i >= 0; i--) {
                if (isOpen(operations.get(i))) {
                    gathered.addFirst(operations.get(i));
                }
            }
        }
    }

    /** Fails an operation that has been taken or given up. Its outcome is unknown only if a worker may have seen it. */
    void fail(Submission one, RuntimeException why) {
        forget(one);
        one.answer()
                .completeExceptionally(
                        mayBeApplied(one)
                                ? new OutcomeUnknownException(
                                        "The operation may have been applied, or may still be applied. name="
                                                + name.value()
                                                + " operation=" + one.id(),
                                        why)
                                : why);
    }

    void failGathered(Supplier<RuntimeException> why) {
        takeAll().forEach(one -> fail(one, why.get()));
    }

    /** Removes an operation whose caller has left. */
    void giveUp(Submission one) {
        synchronized (mutex) {
            if (open.remove(one.id().number()) != null) {
                gathered.remove(one);
            }
        }
    }
}
