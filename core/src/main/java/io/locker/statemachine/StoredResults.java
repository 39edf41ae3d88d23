package io.locker.statemachine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Stores a single copy of each shared result in a store's document. The text becomes the result of a claim that no
 * client owns, and each receiver's result refers to it. If a client removes the text as a dead session's, the receivers
 * cannot read their results and ask again.
 */
public final class StoredResults {
    private static final String SESSION = "shared-result";
    private static final String REFERENCE = "@";

    private StoredResults() {}

    /** Returns the lock as it is stored. The argument is not changed. */
    public static LockState pack(LockState lock, Predicate<String> isShared) {
        if (lock.notes().isEmpty()) {
            return lock;
        }
        LockState packed = lock.copy();
        Map<String, ClaimId> texts = new TreeMap<>();
        lock.notes().forEach((id, note) -> {
            if (note instanceof Reply.Settled settled && isShared.test(settled.result())) {
                texts.putIfAbsent(settled.result(), new ClaimId(SESSION, texts.size() + 1L));
                packed.note(id, new Reply.Settled(REFERENCE + texts.get(settled.result())));
            }
        });
        texts.forEach((text, id) -> packed.note(id, new Reply.Settled(text)));
        return packed;
    }

    /** Reverses {@link #pack} in place, and returns the argument. */
    public static LockState unpack(LockState lock) {
        if (lock.notes().isEmpty()) {
            return lock;
        }
        Map<String, Reply> texts = new TreeMap<>();
        Map<ClaimId, Reply> notes = new LinkedHashMap<>(lock.notes());
        notes.forEach((id, note) -> {
            if (id.session().equals(SESSION)) {
                texts.put(REFERENCE + id, note);
                lock.takeNote(id);
            }
        });
        notes.forEach((id, note) -> {
            if (note instanceof Reply.Settled settled && settled.result().startsWith(REFERENCE + SESSION)) {
                // A dangling reference must not come to mean the text of a later computation.
                lock.note(id, texts.getOrDefault(settled.result(), new Reply.Settled(REFERENCE)));
            }
        });
        return lock;
    }

    /** Returns the results that their receivers have not yet removed. */
    public static List<String> unread(LockState lock) {
        List<String> results = new ArrayList<>();
        for (Reply note : lock.notes().values()) {
            if (note instanceof Reply.Settled settled) {
                results.add(settled.result());
            }
        }
        return results;
    }
}
