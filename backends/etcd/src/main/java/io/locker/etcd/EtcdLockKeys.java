package io.locker.etcd;

import com.google.protobuf.ByteString;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.etcd.EtcdRequests.KeyRange;
import io.locker.etcd.proto.KeyValue;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.OperationResult;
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
 */
final class EtcdLockKeys {
    private static final long REVISION_LIMIT = 1L << 53;
    private static final Comparator<KeyValue> BY_CREATION = Comparator.comparingLong(KeyValue::getCreateRevision);

    private final String document;
    private final String inbox;
    private final String inboxMarker;

    // The part of the inbox that is known to be empty.
    private final String skipFrom;
    private final String skipEnd;

    EtcdLockKeys(String document) {
        this(document, EtcdInboxBounds.ORDERED);
    }

    /** Takes the key of the document, and an id that no {@linkplain EtcdInboxBounds ordered} request is below. */
    EtcdLockKeys(String document, String lowerBound) {
        this.document = document;
        inbox = document.concat("\1");
        inboxMarker = document.concat("\2");
        skipFrom = inbox.concat(EtcdInboxBounds.ORDERED);
        skipEnd = inbox.concat(lowerBound);
    }

    String document() {
        return document;
    }

    String request(String id) {
        return inbox.concat(id);
    }

    /** A key that every swap deletes if it takes requests: while it exists, none has been taken. */
    String inboxMarker() {
        return inboxMarker;
    }

    /** Returns a key that is greater than all keys of this lock, and less than those of the next. */
    String end() {
        return document + "\3";
    }

    /** Returns the range between two keys of this lock, without the part that is known to be empty. */
    List<KeyRange> between(String from, String end) {

        return !skipFrom.equals(skipEnd) && from.compareTo(skipFrom) < 0 && skipEnd.compareTo(end) <= 0
                ? List.of(KeyRange.between(from, skipFrom), KeyRange.between(skipEnd, end))
                : List.of(KeyRange.between(from, end));
    }

    List<Operation> getInbox() {
        return EtcdRequests.getAll(between(inbox, inboxMarker));
    }

    List<Operation> getRecord() {
        return EtcdRequests.getAll(documentAndInbox());
    }

    List<KeyRange> documentAndInbox() {
        return between(document, inboxMarker);
    }

    /** Returns the keys and values that all ranges of a transaction found. */
    static List<KeyValue> found(TxnResponse response) {
        List<KeyValue> found = new ArrayList<>();
        for (OperationResult result : response.getResultsList()) {
            found.addAll(result.getRange().getKvsList());
        }
        return found;
    }

    /** Builds the record from the range results of a transaction. */
    LockRecord record(TxnResponse response) {
        return record(found(response));
    }

    /** Builds the record from the result of a range. */
    LockRecord record(List<KeyValue> found) {
        ByteString key = ByteString.copyFromUtf8(document);
        for (KeyValue entry : found) {
            if (entry.getKey().equals(key)) {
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
        return new LockRecord(text == null ? 0 : revision, 0, text, requests(found), 0);
    }

    private List<InboxEntry> requests(List<KeyValue> found) {
        // The sort is stable: the requests of one post stay in the order of their keys.
        List<KeyValue> sorted = new ArrayList<>(found);
        sorted.sort(BY_CREATION);
        List<InboxEntry> requests = new ArrayList<>(sorted.size());
        for (KeyValue entry : sorted) {
            String key = entry.getKey().toStringUtf8();
            if (key.startsWith(inbox)) {
                requests.add(new InboxEntry(
                        key.substring(inbox.length()), entry.getValue().toStringUtf8()));
            }
        }
        return requests;
    }

    static boolean fitsToken(long revision) {
        return revision > 0 && revision < REVISION_LIMIT;
    }

    /** Returns the lock that a text names up to its first control character; empty if it names none. */
    static Optional<LockName> lockName(String text) {
        int end = 0;
        while (end < text.length() && text.charAt(end) != '\1' && text.charAt(end) != '\2') {
            end++;
        }
        try {
            return Optional.of(new LockName(text.substring(0, end)));
        } catch (IllegalArgumentException notOurs) {
            return Optional.empty();
        }
    }
}
