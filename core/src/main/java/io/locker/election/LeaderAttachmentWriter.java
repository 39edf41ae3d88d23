package io.locker.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.Hold;
import io.locker.api.LockException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** What a leader has attached to its lock, for as long as somebody leads or is a candidate. */
final class LeaderAttachmentWriter {
    /** What a lock can keep, less what says whose it is. */
    private static final int LONGEST = 3_900;

    private final Hold hold;
    private final ReentrantLock writing = new ReentrantLock();

    @GuardedBy("writing")
    private boolean somethingIsThere;

    @GuardedBy("writing")
    private boolean written;

    @GuardedBy("writing")
    private boolean closed;

    /** Begins with what an earlier leader left on the lock of the hold. */
    LeaderAttachmentWriter(Hold hold) {
        this.hold = hold;
        somethingIsThere = LeaderAttachment.of(hold.attached()).isPresent();
    }

    /** Takes away what says that another candidate is the next leader, unless a value has replaced it. */
    void takeOver() {
        boolean names = LeaderAttachment.of(hold.attached())
                .filter(note -> note.kind() == LeaderAttachment.Kind.NEXT)
                .isPresent();
        writing.lock();
        try {
            if (names && !written) {
                write("");
            }
        } finally {
            writing.unlock();
        }
    }

    /** Attaches a value in place of the one before; returns when the place has it. */
    void publish(String published) {
        if (published.length() > LONGEST) {
            throw new IllegalArgumentException("A published value must have at most " + LONGEST
                    + " characters. election=" + hold.name() + " length=" + published.length());
        }
        writing.lock();
        try {
            if (closed) {
                throw new IllegalStateException("The leader has given up the leadership. election=" + hold.name());
            }
            write(published);
        } finally {
            writing.unlock();
        }
    }

    @GuardedBy("writing")
    private void write(String text) {
        written = true;
        if (text.isEmpty()) {
            hold.attach("", Duration.ZERO);
        } else {
            somethingIsThere = true; // also if no answer comes
            hold.attach(new LeaderAttachment(LeaderAttachment.Kind.VALUE, hold.token(), text).encode(), Duration.ZERO);
        }
        somethingIsThere = !text.isEmpty();
    }

    /**
     * Leaves behind who is to lead next, or nothing. If that fails, the next in line leads, and cleans up at its end.
     */
    void close(@Nullable String next) {
        writing.lock();
        try {
            closed = true;
            if (next != null) {
                hold.attach(
                        new LeaderAttachment(LeaderAttachment.Kind.NEXT, hold.token(), next).encode(), Duration.ZERO);
            } else if (somethingIsThere) {
                hold.attach("", Duration.ZERO);
            }
        } catch (LockException | IllegalStateException lost) {
            // Nobody is to wait for this.
        } finally {
            writing.unlock();
        }
    }
}
