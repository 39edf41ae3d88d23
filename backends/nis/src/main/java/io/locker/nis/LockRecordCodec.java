package io.locker.nis;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** A lock's record as an item of a bucket: revision, document, then the id and the text of each request. */
final class LockRecordCodec {
    private LockRecordCodec() {}

    /** Reads the record of a lock; throws IllegalArgumentException if its item is malformed. */
    static LockRecord read(GecosBucket bucket, LockName name) {
        List<String> fields = bucket.items().get(name.value());
        if (fields == null) {
            return LockRecord.ABSENT;
        }
        if (fields.size() % 2 != 0) {
            throw new IllegalArgumentException("The fields of a lock must come in pairs.");
        }
        List<InboxEntry> inbox = new ArrayList<>();
        for (int i = 2; i < fields.size(); i += 2) {
            inbox.add(new InboxEntry(fields.get(i), fields.get(i + 1)));
        }
        long revision = GecosBucket.number(fields.getFirst());
        return new LockRecord(revision, 0, revision == 0 ? null : fields.get(1), inbox, 0);
    }

    /** Returns the bucket with this record for the lock. Refuses a record that not even an empty bucket could take. */
    static GecosBucket write(GecosBucket bucket, LockName name, LockRecord record) {
        if (record.isEmpty()) {
            return bucket.without(Set.of(name.value()));
        }
        List<String> fields = new ArrayList<>();
        fields.add(Long.toString(record.revision()));
        fields.add(Objects.requireNonNullElse(record.document(), ""));
        record.inbox().forEach(entry -> fields.addAll(List.of(entry.id(), entry.request())));
        int alone = new GecosBucket(bucket.version(), Map.of(name.value(), fields)).bytes();
        if (alone > GecosBucket.CAPACITY) {
            throw BackendUnavailableException.lasting(
                    "The lock is too large for NIS; shorten its name, holder, purpose" + " or reason. bytes=" + alone
                            + " limit=" + GecosBucket.CAPACITY,
                    null);
        }
        return bucket.with(name.value(), fields);
    }
}
