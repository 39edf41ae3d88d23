package io.locker.testsupport.sim.store;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.Grant;
import io.locker.statemachine.InboxRequest;
import io.locker.statemachine.Invariants;
import io.locker.statemachine.LockDocumentCodec;
import io.locker.statemachine.LockState;
import io.locker.statemachine.OperationContext;
import io.locker.statemachine.StateMachineLimits;
import io.locker.statemachine.StoredResults;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks each write to a simulated store against what was there and what had been posted: order, tokens, and that
 * nothing vanishes. It knows what was posted from the requests themselves, not from the store.
 */
final class StoreWriteChecker {
    /** What the ledger needs to know, and whom it tells. */
    interface CheckContext {
        /** Whether a session is alive. */
        boolean isAlive(String session);

        /** The true time. */
        long now();

        /** Something has changed at a lock. */
        void changed(ObservedLockState book);

        /** Whether the store has ever paused its grants, so that a write may leave a grant to a later one. */
        default boolean hasPaused() {
            return false;
        }

        /** The hold with this token was broken. */
        void broken(long token);
    }

    private final CheckContext around;
    private final boolean refuses;
    private final Map<LockName, ObservedLockState> books = new LinkedHashMap<>();

    /**
     * Makes an empty ledger.
     *
     * @param around what it needs to know
     * @param refuses whether limits are so low that claims are refused, and vanish
     */
    StoreWriteChecker(CheckContext around, boolean refuses) {
        this.around = around;
        this.refuses = refuses;
    }

    ObservedLockState book(LockName name) {
        return books.computeIfAbsent(name, ObservedLockState::new);
    }

    void posted(LockName name, InboxEntry entry) {
        ObservedLockState book = book(name);
        book.inbox.add(entry);
        changed(book, book.state);
    }

    /** The store has gone back to earlier records. */
    void restored(Map<String, LockRecord> records) {
        for (ObservedLockState book : books.values()) {
            LockRecord record = records.getOrDefault(book.name.value(), LockRecord.ABSENT);
            book.inbox.clear();
            book.inbox.addAll(record.inbox());
            changed(book, decode(book.name, record));
        }
    }

    private void changed(ObservedLockState book, LockState next) {
        book.changed(next, around.now());
        around.changed(book);
    }

    private static LockState decode(LockName name, LockRecord record) {
        return record.document() == null
                ? new LockState(name)
                : StoredResults.unpack(
                        LockDocumentCodec.decode(name, record.document(), record.revision(), record.writtenAt()));
    }

    /** A write was carried out for a process, and left a record behind. */
    void written(Swap swap, LockRecord after, int process) {
        ObservedLockState book = book(swap.name());
        List<InboxRequest> taken = book.take(swap.taken().ids());
        if (!after.inbox().equals(book.inbox)) {
            throw new Violation(
                    CheckedProperty.NOTHING_VANISHES,
                    "The inbox does not match the posted requests that are still pending. name=" + book.name + " is="
                            + after.inbox()
                            + " expected=" + book.inbox);
        }
        LockState old = book.state;
        LockState present = check(book.name, after);
        ArrivalOrderCheck arrivals = new ArrivalOrderCheck(old, taken);
        if (!refuses) {
            arrivals.checkOrder(present);
            arrivals.checkNothingVanished(present, process, around);
        }
        arrivals.checkNewcomers(present, requests(book.inbox), process);
        checkTokens(book, present);
        changed(book, present);
    }

    private LockState check(LockName name, LockRecord after) {
        try {
            LockState present = decode(name, after);
            LockState resumed = present.copy();
            if (around.hasPaused()) {
                resumed.resume(OperationContext.atStore(0, StateMachineLimits.defaults(), false));
            }
            Invariants.check(resumed);
            return present;
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw new Violation(CheckedProperty.MACHINE, "The state of a lock is inconsistent. why=" + e.getMessage());
        }
    }

    private static List<InboxRequest> requests(List<InboxEntry> inbox) {
        return inbox.stream().map(entry -> InboxRequest.decode(entry.request())).toList();
    }

    private void checkTokens(ObservedLockState book, LockState present) {
        LockState old = book.state;
        List<Grant> fresh = new ArrayList<>();
        for (Grant grant : present.grants()) {
            Grant before = old.grant(grant.claim().id()).orElse(null);
            if (before == null || before.token() != grant.token()) {
                fresh.add(grant);
            }
        }
        book.tokens.granted(fresh);
        for (ClaimId id : present.claims()) {
            if (old.brokenNote(id).isEmpty() && present.brokenNote(id).isPresent()) {
                book.tokens.of(id).forEach(around::broken);
            }
        }
    }
}
