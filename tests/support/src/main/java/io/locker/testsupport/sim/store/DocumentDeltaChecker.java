package io.locker.testsupport.sim.store;

import io.locker.api.LockName;
import io.locker.spi.DocumentCache;
import io.locker.spi.KnownDocument;
import io.locker.spi.LockRecord;
import io.locker.spi.Swap;
import io.locker.testsupport.sim.world.CheckedProperty;
import io.locker.testsupport.sim.world.Violation;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends the documents of one process as differences from what it knows, and checks that both sides make the same
 * document of them. The documents of a simulation are ASCII, so characters count as bytes.
 */
final class DocumentDeltaChecker {
    private final boolean verified;
    private final DocumentCache cache = new DocumentCache(this::digest, 0);

    DocumentDeltaChecker(boolean verified) {
        this.verified = verified;
    }

    private String digest(byte[] run) {
        return verified ? HexFormat.of().formatHex(run) : "0";
    }

    /** Checks what the store would make of a swap's splice, given the record that it has. */
    void checkSplice(Swap swap, LockRecord stored) {
        KnownDocument known = cache.get(swap.name());
        KnownDocument.Splice splice = known == null || !isKnown(known, stored) ? null : known.spliceFor(swap);
        String document = stored.document();
        if (splice != null && document != null) {
            String run = document.substring(splice.offset(), splice.offset() + splice.length());
            checkSame(swap.document(), splice.head() + run + splice.tail());
        }
    }

    /** The process has written this record itself. */
    void written(LockName name, LockRecord record) {
        cache.resolve(name, null, record);
    }

    /** Sends a record to the process; false if the process has to read it again. */
    boolean transfer(LockName name, LockRecord stored) {
        KnownDocument known = cache.get(name);
        String said = stored.document();
        if (known != null && said != null) {
            said = isKnown(known, stored) ? "=" : delta(said, known.anchor());
        }
        Optional<LockRecord> restored = cache.resolve(
                name, known, new LockRecord(stored.revision(), stored.writtenAt(), said, stored.inbox(), stored.now()));
        restored.ifPresent(record -> checkSame(stored.document(), record.document()));
        return restored.isPresent();
    }

    private static boolean isKnown(KnownDocument known, LockRecord stored) {
        return known.version().equals(stored.revision() + " " + stored.writtenAt());
    }

    private String delta(String document, String anchor) {
        if (!document.contains(anchor)) {
            return "*" + document;
        }
        int first = document.indexOf("\nwait ");
        int end = document.indexOf(anchor) + anchor.length();
        byte[] run = document.substring(first, end).getBytes(StandardCharsets.UTF_8);
        return "+" + first + " " + run.length + " " + digest(run) + " " + document.substring(0, first)
                + document.substring(end);
    }

    private static void checkSame(@Nullable String sent, @Nullable String received) {
        if (!Objects.equals(sent, received)) {
            throw new Violation(
                    CheckedProperty.NOTHING_APPEARS,
                    "A document changed in transit. sent=" + sent + " received=" + received);
        }
    }
}
