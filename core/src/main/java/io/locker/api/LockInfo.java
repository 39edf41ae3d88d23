package io.locker.api;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A snapshot of the state of a lock.
 *
 * <p>Threads of one process that want the same exclusive lock appear as one waiter. For half a second after a grant,
 * they can pass the lock on without telling the backend. The purpose, time and token of an exclusive holder are those
 * of the first hold of such a series. Once the time shown is over half a second, the next hold gets a grant of its own.
 *
 * <p>On the lock server, the lists have at most the first 1,000 waiters, and only the holders and waiters that fit into
 * one response. A response has about 1 MB on a node of 64 MB, and 8 MB from a heap of 350 MB.
 *
 * @param name the name of the lock
 * @param limit the total number of permits if the lock is in use as a semaphore; 0 for a lock with modes
 * @param holders the holders; empty if the lock is free
 * @param waiters the waiters, in queue order
 * @param value the attached value, if any
 * @param isElection whether a holder or a waiter is a candidate of an {@link Election}
 * @param isTruncated whether the lists have only the first holders or waiters, because the lock server limits the size
 *     of its response
 */
public record LockInfo(
        LockName name,
        int limit,
        List<Holder> holders,
        List<Waiter> waiters,
        Optional<AttachedValue> value,
        boolean isElection,
        boolean isTruncated) {

    /**
     * Creates an instance with a copy of the given components.
     *
     * @param name the name of the lock
     * @param limit the total number of permits if the lock is in use as a semaphore
     * @param holders the holders
     * @param waiters the waiters, in queue order
     * @param value the attached value, if any
     * @param isElection whether the lock is in use as an election
     * @param isTruncated whether the lists have only the first holders or waiters
     */
    public LockInfo {
        Objects.requireNonNull(name, "name");
        holders = List.copyOf(Objects.requireNonNull(holders, "holders"));
        waiters = List.copyOf(Objects.requireNonNull(waiters, "waiters"));
        Objects.requireNonNull(value, "value");
    }

    /**
     * Returns whether the lock has no holder.
     *
     * @return true if the lock is free
     */
    public boolean isFree() {
        return holders.isEmpty();
    }

    /**
     * Returns this snapshot as {@code key=value} fields for a message.
     *
     * @return the fields, such as {@code name=a holder=web-2 purpose=cron held=12 s token=43008 waiters=3}
     */
    public String explain() {
        StringBuilder text = new StringBuilder("name=").append(name.value());
        if (holders.isEmpty()) {
            text.append(" holder=none");
        }
        for (Holder holder : holders.subList(0, Math.min(3, holders.size()))) {
            text.append(" holder=").append(holder.holder());
            if (!holder.purpose().isEmpty()) {
                text.append(" purpose=").append(holder.purpose());
            }
            holder.heldFor().ifPresent(held -> text.append(" held=").append(DurationText.of(held)));
            text.append(" token=").append(holder.token()).append(holder.isKept() ? " kept=true" : "");
        }
        if (holders.size() > 3) {
            text.append(" holders=").append(holders.size());
        }
        return text.append(" waiters=")
                .append(waiters.size())
                .append(isTruncated ? " truncated=true" : "")
                .toString();
    }

    /**
     * A holder of the lock.
     *
     * @param holder the name that the client gave itself: its host, its process and anything that the application added
     * @param session the session that owns the hold
     * @param purpose the stated purpose; may be empty
     * @param share the mode or the number of permits
     * @param grant the token and the age of the grant
     */
    public record Holder(String holder, String session, String purpose, Share share, GrantInfo grant) {
        /**
         * Validates the components.
         *
         * @param holder the name that the client gave itself
         * @param session the session that owns the hold
         * @param purpose the stated purpose
         * @param share the mode or the number of permits
         * @param grant the token and the age of the grant
         */
        public Holder {
            Objects.requireNonNull(holder, "holder");
            Objects.requireNonNull(session, "session");
            Objects.requireNonNull(purpose, "purpose");
            Objects.requireNonNull(share, "share");
            Objects.requireNonNull(grant, "grant");
        }

        /**
         * Returns the token of the grant. The holder may already use a later token: one of the same revision if it
         * hands the lock from thread to thread, or one of a later revision if it keeps the lock.
         *
         * @return the token
         */
        public FencingToken token() {
            return grant.token();
        }

        /**
         * Returns how long the lock has been held, on the store's clock.
         *
         * @return the time since the grant; empty if the store has no clock
         */
        public Optional<Duration> heldFor() {
            return grant.heldFor();
        }

        /**
         * Returns whether the client keeps the grant between holds because it acquires the lock repeatedly. The client
         * may or may not be using the lock now. Another client that requests the lock gets it as soon as it is unused.
         *
         * @return whether the lock is kept
         */
        public boolean isKept() {
            return grant.kept();
        }
    }

    /**
     * The details of one grant.
     *
     * @param token the fencing token
     * @param heldFor the time since the grant by the store's clock; empty if the store has no clock
     * @param released whether the hold was released and lasts only because of its minimum hold time
     * @param kept whether its client {@linkplain Holder#isKept() keeps} it between its holds
     */
    public record GrantInfo(FencingToken token, Optional<Duration> heldFor, boolean released, boolean kept) {

        /**
         * Validates the components.
         *
         * @param token the fencing token
         * @param heldFor the time since the grant
         * @param released whether the grant lasts only because of its minimum hold time
         * @param kept whether its client {@linkplain Holder#isKept() keeps} it between its holds
         */
        public GrantInfo {
            Objects.requireNonNull(token, "token");
            Objects.requireNonNull(heldFor, "heldFor");
        }
    }

    /**
     * A claim that is waiting for the lock.
     *
     * @param holder the name that the client gave itself
     * @param session the session that owns the claim
     * @param purpose the stated purpose; may be empty
     * @param share the mode or the number of permits
     */
    public record Waiter(String holder, String session, String purpose, Share share) {
        /**
         * Validates the components.
         *
         * @param holder the name that the client gave itself
         * @param session the session that owns the claim
         * @param purpose the stated purpose
         * @param share the mode or the number of permits
         */
        public Waiter {
            Objects.requireNonNull(holder, "holder");
            Objects.requireNonNull(session, "session");
            Objects.requireNonNull(purpose, "purpose");
            Objects.requireNonNull(share, "share");
        }
    }

    /**
     * The part of a lock that is held or requested.
     *
     * @param mode the mode; {@link LockMode#SHARED} for a semaphore
     * @param permits the number of permits of a semaphore; 0 for a lock with modes
     */
    public record Share(LockMode mode, int permits) {
        /**
         * Validates the components.
         *
         * @param mode the mode
         * @param permits the number of permits of a semaphore
         */
        public Share {
            Objects.requireNonNull(mode, "mode");
        }
    }

    /**
     * A value attached to a lock.
     *
     * @param text the value
     * @param age the time since it was attached, by the store's clock
     */
    public record AttachedValue(String text, Duration age) {
        /**
         * Validates the components.
         *
         * @param text the value
         * @param age the time since it was attached, by the store's clock
         */
        public AttachedValue {
            Objects.requireNonNull(text, "text");
            Objects.requireNonNull(age, "age");
        }
    }
}
