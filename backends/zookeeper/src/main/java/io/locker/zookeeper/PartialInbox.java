package io.locker.zookeeper;

import io.locker.spi.LockRecord.InboxEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * The inbox of a lock while it is being read. The children of the lock's znode name its requests, and each request is
 * the data of its own znode. A request never changes, so one that was seen before needs no read. Not thread-safe.
 */
final class PartialInbox {
    private final String path;
    private final List<String> ids;
    private final Map<String, InboxEntry> known = new HashMap<>();

    /** Takes the path of a lock, and the children of its znode. */
    PartialInbox(String path, List<String> children) {
        this.path = path;
        ids = LockZnode.requests(path, children);
    }

    /** Adds requests that were seen before. Those that have left the inbox are ignored. */
    PartialInbox with(List<InboxEntry> seen) {
        for (InboxEntry entry : seen) {
            known.put(entry.id(), entry);
        }
        return this;
    }

    /** Returns the operations that read the other requests. */
    List<Op> missing() {
        List<Op> reads = new ArrayList<>();
        for (String id : ids) {
            if (!known.containsKey(id)) {
                reads.add(Op.getData(ZnodeLayout.child(path, id)));
            }
        }
        return reads;
    }

    /**
     * Returns the whole inbox in order of arrival; empty if a swap has taken a request meanwhile.
     *
     * @param results what the operations of {@link #missing} returned; fewer if no response came
     */
    Optional<List<InboxEntry>> completedBy(List<OpResult> results) {
        List<InboxEntry> inbox = new ArrayList<>(ids.size());
        int next = 0;
        for (String id : ids) {
            InboxEntry entry = known.get(id);
            if (entry != null) {
                inbox.add(entry);
            } else if (next < results.size() && results.get(next++) instanceof OpResult.GetDataResult data) {
                inbox.add(new InboxEntry(id, ZnodeLayout.text(data.getData())));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(inbox);
    }
}
