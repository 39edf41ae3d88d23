package io.locker.statemachine;

import io.locker.statemachine.Grant.LingeringGrant;
import io.locker.statemachine.LockView.Waiter;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The document of a lock for display, with as many claims as a response can hold.
 *
 * @param document the first holders, waiters and notes, and the value, as {@link LockDocumentCodec} writes them
 * @param isTruncated whether it omits a holder or a waiter
 */
public record LockExcerpt(String document, boolean isTruncated) {
    /**
     * Encodes the front of a lock. The holders take up to half of the room. The first holder, the first waiter, an
     * upgrading hold and the value are always included.
     *
     * @param waiters the maximum number of waiters
     * @param characters the length from which no further claim is added
     */
    public static LockExcerpt of(LockView lock, int waiters, int characters) {
        Front front = new Front(lock);
        front.addHolders(characters / 2);
        front.addWaiters(waiters, characters);
        front.addNotes(characters);
        LockState shown = front.shown;
        return new LockExcerpt(
                LockDocumentCodec.encode(shown),
                shown.holders.size() < lock.holders.size() || shown.queue.size() < lock.queue.size());
    }

    /** A copy of a lock that grows claim by claim, and the approximate length of its document. */
    private static final class Front {
        /** The length of a line without the fields of its claim. */
        private static final int LINE = 100;

        private final LockView lock;
        private final LockState shown;
        private long length;
        private final LineCodec.Writer meter = LineCodec.Writer.ofLines(line -> length += LINE + line.length());

        Front(LockView lock) {
            this.lock = lock;
            shown = new LockState(lock.name);
            shown.drawn = lock.drawn;
            shown.attached = lock.attached;
            shown.upgrading = lock.upgrading;
        }

        void addHolders(long room) {
            for (Grant grant : lock.holders.living()) {
                if (length >= room) {
                    break;
                }
                shown.holders.add(grant);
                count(out -> out.claimFields(grant.claim()));
            }
            lock.upgrading()
                    .filter(id -> shown.holders.grant(id) == null)
                    .flatMap(lock::grant)
                    .ifPresent(shown.holders::add);
            for (LingeringGrant end : lock.holders.lingering()) {
                if (length >= room) {
                    break;
                }
                shown.holders.linger(end);
                count(out -> out.claimFields(end.grant().claim()));
            }
        }

        void addWaiters(int most, long room) {
            for (Waiter waiter : lock.queue.all()) {
                if (shown.queue.size() >= most || (length >= room && !shown.queue.isEmpty())) {
                    break;
                }
                shown.queue.add(waiter.claim().id(), waiter);
                count(out -> out.claimFields(waiter.claim()));
            }
        }

        void addNotes(long room) {
            for (Map.Entry<ClaimId, Reply> note : lock.notes().entrySet()) {
                if (length >= room) {
                    break;
                }
                shown.note(note.getKey(), note.getValue());
                count(out -> TableSnapshot.writeReply(note.getValue(), out));
            }
        }

        private void count(Consumer<LineCodec.Writer> fields) {
            fields.accept(meter);
            meter.end();
        }
    }
}
