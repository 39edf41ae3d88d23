package io.locker.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.locker.etcd.proto.Compare;
import io.locker.etcd.proto.Compare.Relation;
import io.locker.etcd.proto.Compare.Target;
import io.locker.etcd.proto.DeleteRequest;
import io.locker.etcd.proto.LeaseRequest;
import io.locker.etcd.proto.LoginRequest;
import io.locker.etcd.proto.Operation;
import io.locker.etcd.proto.PutRequest;
import io.locker.etcd.proto.RangeRequest;
import io.locker.etcd.proto.TxnRequest;
import io.locker.etcd.proto.WatchRequest;
import java.util.ArrayList;
import java.util.List;

/** Builds requests, and the parts of transactions. */
final class EtcdRequests {
    /**
     * The maximum number of operations in one list. etcd allows 128 (--max-txn-ops) for the sum of the longest lists of
     * a transaction and of those nested in it, which leaves room for a batch, a swap and two more levels.
     */
    static final int MAX_OPERATIONS = 24;

    private EtcdRequests() {}

    /** A range of keys; one key if {@code end} is empty. */
    record KeyRange(ByteString from, ByteString end) {
        static KeyRange only(String key) {
            return new KeyRange(bytes(key), ByteString.EMPTY);
        }

        /** Returns the range from a key up to, but excluding, another. */
        static KeyRange between(String from, String end) {
            return new KeyRange(bytes(from), bytes(end));
        }

        /** Returns the range from a key up to the last key with a prefix. */
        static KeyRange toEndOfPrefix(String from, String prefix) {
            byte[] end = prefix.getBytes(UTF_8);
            end[end.length - 1]++; // no byte of UTF-8 is 0xff
            return new KeyRange(bytes(from), ByteString.copyFrom(end));
        }
    }

    static RangeRequest range(KeyRange keys) {
        return RangeRequest.newBuilder()
                .setKey(keys.from())
                .setRangeEnd(keys.end())
                .build();
    }

    static RangeRequest listKeys(KeyRange keys, int limit) {
        return range(keys).toBuilder().setKeysOnly(true).setLimit(limit).build();
    }

    static WatchRequest watch(String key) {
        return WatchRequest.newBuilder()
                .setCreate(WatchRequest.Create.newBuilder().setKey(bytes(key)))
                .build();
    }

    static LeaseRequest lease(long id) {
        return LeaseRequest.newBuilder().setId(id).build();
    }

    static LoginRequest login(String user, String password) {
        return LoginRequest.newBuilder().setUser(user).setPassword(password).build();
    }

    static TxnRequest txn(List<Compare> compares, List<Operation> success, List<Operation> failure) {
        return TxnRequest.newBuilder()
                .addAllCompares(compares)
                .addAllSuccess(success)
                .addAllFailure(failure)
                .build();
    }

    static TxnRequest txn(List<Operation> operations) {
        return txn(List.of(), operations, List.of());
    }

    // Comparisons. Over a range, they must hold for each key; an absent key has revision 0.

    static Compare modifiedAt(String key, long revision) {
        return compare(KeyRange.only(key), Target.MOD, Relation.EQUAL)
                .setModRevision(revision)
                .build();
    }

    static Compare modifiedBefore(String key, long revision) {
        return compare(KeyRange.only(key), Target.MOD, Relation.LESS)
                .setModRevision(revision)
                .build();
    }

    static Compare onLease(String key, long lease) {
        return compare(KeyRange.only(key), Target.LEASE, Relation.EQUAL)
                .setLease(lease)
                .build();
    }

    static Compare exists(String key) {
        return compare(KeyRange.only(key), Target.CREATE, Relation.GREATER)
                .setCreateRevision(0)
                .build();
    }

    static Compare noneCreatedAfter(KeyRange keys, long revision) {
        return compare(keys, Target.CREATE, Relation.LESS)
                .setCreateRevision(revision + 1)
                .build();
    }

    /** Compares bytes; false if the key is absent. */
    static Compare valueGreater(String key, byte[] value) {
        return compare(KeyRange.only(key), Target.VALUE, Relation.GREATER)
                .setValue(ByteString.copyFrom(value))
                .build();
    }

    private static Compare.Builder compare(KeyRange keys, Target target, Relation relation) {
        return Compare.newBuilder()
                .setKey(keys.from())
                .setRangeEnd(keys.end())
                .setTarget(target)
                .setRelation(relation);
    }

    // Operations of a transaction.

    static Operation get(KeyRange keys) {
        return Operation.newBuilder().setRange(range(keys)).build();
    }

    static List<Operation> getAll(List<KeyRange> ranges) {
        List<Operation> reads = new ArrayList<>(ranges.size());
        for (KeyRange keys : ranges) {
            reads.add(get(keys));
        }
        return reads;
    }

    static Operation put(String key, byte[] value) {
        return put(key, ByteString.copyFrom(value));
    }

    static Operation put(String key, ByteString value) {
        return operation(putRequest(key, value));
    }

    static Operation putOnLease(String key, long lease) {
        return operation(putRequest(key, ByteString.EMPTY).setLease(lease));
    }

    /** Leaves the key on its lease. Without the condition, a key that is absent would fail the whole transaction. */
    static Operation putIfPresent(String key, ByteString value) {
        return nested(txn(
                List.of(exists(key)), List.of(operation(putRequest(key, value).setIgnoreLease(true))), List.of()));
    }

    private static PutRequest.Builder putRequest(String key, ByteString value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(value);
    }

    private static Operation operation(PutRequest.Builder put) {
        return Operation.newBuilder().setPut(put).build();
    }

    static Operation delete(String key) {
        return Operation.newBuilder()
                .setDelete(DeleteRequest.newBuilder().setKey(bytes(key)))
                .build();
    }

    static Operation nested(TxnRequest txn) {
        return Operation.newBuilder().setTxn(txn).build();
    }

    /** Returns an equivalent list of at most {@link #MAX_OPERATIONS} operations, by nesting transactions. */
    static List<Operation> packed(List<Operation> operations) {
        if (operations.size() <= MAX_OPERATIONS) {
            return new ArrayList<>(operations);
        }
        return packed(chunks(operations, MAX_OPERATIONS).stream()
                .map(chunk -> nested(txn(chunk)))
                .toList());
    }

    private static List<List<Operation>> chunks(List<Operation> operations, int size) {
        List<List<Operation>> chunks = new ArrayList<>();
        for (int from = 0; from < operations.size(); from += size) {
            chunks.add(operations.subList(from, Math.min(operations.size(), from + size)));
        }
        return chunks;
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
