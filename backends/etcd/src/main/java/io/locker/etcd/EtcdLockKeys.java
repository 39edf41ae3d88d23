package io.locker.etcd;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.etcd.EtcdRequests.KeyRange;
import io.locker.etcd.proto.KeyValue;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.TxnResponse;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one lock. Each key other than the document's consists of the document's key, a control character, and a
 * suffix. No name contains such a character, so the keys of a lock form one range, and locks sort by name.
 *
 * @param document the key of the document
 * @param lowerBound no {@linkplain EtcdInboxBounds ordered} request has a lower id
 */
record EtcdLockKeys(String document, String lowerBound) {
    private static final long REVISION_LIMIT = 1L << 53;

    EtcdLockKeys(String document) {
        this(document, EtcdInboxBounds.ORDERED);
    }

    String request(String id) {
        return document + "\1" + id;
    }

    /** A key that every swap deletes if it takes requests: while it exists, none has been taken. */
    String inboxMarker() {
        return document + "\2";
    }

    /** Returns a key that is greater than all keys of this lock, and less than those of the next. */
    String end() {
        return document + "\3";
    }

    /** Returns the range between two keys of this lock, without the part that is known to be empty. */
    List<KeyRange> between(String from, String end) {
        String skipFrom = request(EtcdInboxBounds.ORDERED);
        String skipEnd = request(lowerBound);
        return !skipFrom.equals(skipEnd) && from.compareTo(skipFrom) < 0 && skipEnd.compareTo(end) <= 0
                ? List.of(KeyRange.between(from, skipFrom), KeyRange.between(skipEnd, end))
                : List.of(KeyRange.between(from, end));
    }

    List<Operation> getInbox() {
        return between(request(""), inboxMarker()).stream()
                .map(EtcdRequests::get)
                .toList();
    }

    List<Operation> getRecord() {
        return documentAndInbox().stream().map(EtcdRequests::get).toList();
    }

    List<KeyRange> documentAndInbox() {
        return between(document, inboxMarker());
    }

    /** Returns the keys and values that all ranges of a transaction found. */
    static List<KeyValue> found(TxnResponse response) {
        List<KeyValue> found = new ArrayList<>();
        response.getResultsList()
                .forEach(result -> found.addAll(result.getRange().getKvsList()));
        return found;
    }

    /** Builds the record from the range results of a transaction. */
    LockRecord record(TxnResponse response) {
        return record(found(response));
    }

    /** Builds the record from the result of a range. */
    LockRecord record(List<KeyValue> found) {
        for (KeyValue entry : found) {
            if (entry.getKey().toStringUtf8().equals(document)) {
                return record(entry.getValue().toStringUtf8(), entry.getModRevision(), found);
            }
        }
        return record(null, 0, found);
    }

    /** Builds the record from a document and the requests in the result of a range. */
    LockRecord record(@Nullable String text, long revision, List<KeyValue> found) {
        if (text != null && !fitsToken(revision)) {
            throw BackendUnavailableException.lasting(
                    "The etcd revision is too large for a fencing token; use another cluster. revision=" + revision,
                    null);
        }
        String prefix = request("");
        // The sort is stable: the requests of one post stay in the order of their keys.
        List<InboxEntry> inbox = found.stream()
                .filter(entry -> entry.getKey().toStringUtf8().startsWith(prefix))
                .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
                .map(entry -> new InboxEntry(
                        entry.getKey().toStringUtf8().substring(prefix.length()),
                        entry.getValue().toStringUtf8()))
                .toList();
        return new LockRecord(text == null ? 0 : revision, 0, text, inbox, 0);
    }

    static boolean fitsToken(long revision) {
        return revision > 0 && revision < REVISION_LIMIT;
    }

    /** Returns the lock that a text names up to its first control character; empty if it names none. */
    static Optional<LockName> lockName(String text) {
        try {
            return Optional.of(new LockName(text.split("[\1\2]", 2)[0]));
        } catch (IllegalArgumentException notOurs) {
            return Optional.empty();
        }
    }
}
