package io.locker.zookeeper;

import io.locker.api.BackendUnavailableException;
import io.locker.spi.LockRecord;
import io.locker.spi.LockRecord.InboxEntry;
import io.locker.spi.Swap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The znode of a lock with its children, as seen at one moment.
 *
 * <p>Its data is the name of its marker and, after a line end, the document. The marker is an empty child with a random
 * name, and every conditional write requires it: the version alone is not enough, because it begins at 0 again when a
 * znode is deleted and created. All other children are the inbox.
 *
 * <p>A compare-and-set is one {@code multi} transaction, and the lock's revision is that transaction's zxid.
 *
 * @param marker the name of the marker; empty if the znode does not exist
 * @param version the version of its data
 * @param lastZxid the last change of its data or its children
 */
record LockZnode(String marker, int version, long lastZxid, LockRecord record) {
    static final LockZnode ABSENT = absent(0);

    private static final String MARKER = "m-";
    private static final String REQUEST = "r-";

    /** Where the UUID ends in the name of a marker or a request. */
    private static final int UUID_END = 38;

    private static final int SEQUENCE_DIGITS = 10;
    private static final Comparator<String> BY_SEQUENCE =
            Comparator.comparingLong(request -> Long.parseLong(request, UUID_END + 1, request.length(), 10));
    private static final long ZXID_LIMIT = 1L << 53;

    static LockZnode absent(long nowMillis) {
        return new LockZnode("", 0, 0, new LockRecord(0, 0, null, List.of(), nowMillis * 1000));
    }

    /** Reads the data of a znode; throws BackendUnavailableException if Locker did not write it. */
    static LockZnode parse(String path, String data, Stat stat, List<InboxEntry> inbox, long nowMillis) {
        int lineEnd = data.indexOf('\n');
        String marker = lineEnd < 0 ? data : data.substring(0, lineEnd);
        if (!isMarker(marker)) {
            throw ZooKeeperErrors.foreignZnode(path);
        }
        if (stat.getMzxid() >= ZXID_LIMIT) {
            throw BackendUnavailableException.lasting(
                    "The ensemble's epoch is too large for a fencing token; use another ensemble. zxid="
                            + stat.getMzxid(),
                    null);
        }
        long now = Math.max(nowMillis, stat.getMtime()) * 1000;
        LockRecord record = lineEnd < 0
                ? new LockRecord(0, 0, null, inbox, now)
                : new LockRecord(stat.getMzxid(), stat.getMtime() * 1000, data.substring(lineEnd + 1), inbox, now);
        return new LockZnode(marker, stat.getVersion(), Math.max(stat.getMzxid(), stat.getPzxid()), record);
    }

    static String data(String marker, @Nullable String document) {
        return document == null ? marker : String.join("\n", marker, document);
    }

    static String newMarker() {
        return MARKER + UUID.randomUUID();
    }

    /**
     * Returns a prefix for a request's znode. It is random, because the sequence number that ZooKeeper appends restarts
     * with each lock znode.
     */
    static String newRequestPrefix() {
        return REQUEST + UUID.randomUUID() + "-";
    }

    /** Returns the children that are requests, in the order of their arrival. */
    static List<String> requests(String path, List<String> children) {
        List<String> requests = new ArrayList<>(children.size());
        for (String child : children) {
            if (isRequest(child)) {
                requests.add(child);
            } else if (!isMarker(child)) {
                throw ZooKeeperErrors.foreignZnode(path + "/" + child);
            }
        }
        requests.sort(BY_SEQUENCE);
        return requests;
    }

    private static boolean isMarker(String name) {
        return name.length() == UUID_END && hasUuidAfter(MARKER, name);
    }

    private static boolean isRequest(String name) {
        return name.length() == UUID_END + 1 + SEQUENCE_DIGITS
                && hasUuidAfter(REQUEST, name)
                && name.charAt(UUID_END) == '-'
                && consistsOf("0123456789", name, UUID_END + 1, name.length());
    }

    private static boolean hasUuidAfter(String kind, String name) {
        return name.startsWith(kind) && consistsOf("0123456789abcdef-", name, kind.length(), UUID_END);
    }

    /** Unlike a regular expression, this allocates nothing. Every response has several names. */
    private static boolean consistsOf(String characters, String name, int from, int to) {
        for (int i = from; i < to; i++) {
            if (characters.indexOf(name.charAt(i)) < 0) {
                return false;
            }
        }
        return true;
    }

    LockZnode withInbox(List<InboxEntry> inbox) {
        return new LockZnode(
                marker,
                version,
                lastZxid,
                new LockRecord(record.revision(), record.writtenAt(), record.document(), inbox, record.now()));
    }

    boolean exists() {
        return !marker.isEmpty();
    }

    boolean allows(Swap swap) {
        return record.revision() == swap.expected() && swap.taken().fits(record.inbox());
    }

    List<InboxEntry> inboxAfter(Swap swap) {
        Set<String> taken = Set.copyOf(swap.taken().ids());
        List<InboxEntry> left = new ArrayList<>(record.inbox());
        left.removeIf(entry -> taken.contains(entry.id()));
        return left;
    }
}
