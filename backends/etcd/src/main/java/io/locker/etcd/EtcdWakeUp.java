package io.locker.etcd;

import io.locker.api.LockName;
import io.locker.spi.LockRecord;
import io.locker.spi.StoreSessions.WakeListener;
import java.util.List;

/**
 * The value that a writer puts into the key of a session to wake it.
 *
 * <p>It is the name of a lock. A swap may add a control character and its document, whose revision is that of the
 * event. Clients that do not expect a document read only up to that character.
 */
final class EtcdWakeUp {
    private static final char INBOX_EMPTY = '\1';
    private static final char INBOX_UNKNOWN = '\2';

    private EtcdWakeUp() {}

    /** Returns the value for a swap that writes a document. */
    static String carrying(LockName name, String document, boolean leavesInboxEmpty) {
        return String.join(String.valueOf(leavesInboxEmpty ? INBOX_EMPTY : INBOX_UNKNOWN), name.value(), document);
    }

    /** Decodes a value and notifies the listener; does nothing if the value names no lock. */
    static void deliver(String value, long revision, WakeListener listener) {
        EtcdLockKeys.lockName(value).ifPresent(name -> {
            int end = name.value().length();
            if (end >= value.length() || !EtcdLockKeys.fitsToken(revision)) {
                listener.wake(name);
            } else {
                LockRecord written = new LockRecord(revision, 0, value.substring(end + 1), List.of(), 0);
                listener.wake(name, written, value.charAt(end) == INBOX_EMPTY);
            }
        });
    }
}
