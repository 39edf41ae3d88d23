package io.locker.testsupport.sim.world;

import java.util.EnumSet;
import java.util.Set;

/** A mistake that can be planted in a world to see whether its checkers notice. Production code has none of these. */
public enum PlantedBug {
    /**
     * The store draws a revision when the request arrives. A number from a sequence is a token only if the writer draws
     * it while it owns the record.
     */
    REVISION_DRAWN_EARLY,
    /**
     * The store writes although the revision is not the expected one. Without a compare, two writers each drop what the
     * other wrote.
     */
    SWAP_IGNORES_EXPECTED,
    /** The store applies a write again later. A write that a driver resends must have no effect. */
    SWAP_TWICE,
    /**
     * A write takes requests that another write has already taken. Where there is no document, no revision reveals
     * that.
     */
    TAKEN_TWICE,
    /** A write that adds a claim ignores the inbox, and so overtakes claims that its client has not seen. */
    NEWCOMER_IGNORES_INBOX,
    /** The store removes a document without comparing its revision, so a release can delete another client's hold. */
    REMOVE_IGNORES_EXPECTED,
    /** The store acknowledges a posted request, and then loses it. */
    POST_LOST,
    /** A write removes all requests from the inbox, including those that its client has not seen. */
    INBOX_DROPPED_AT_SWAP,
    /** A posted request becomes visible late, as on a lagging replica. Posts and writes need one order. */
    POST_SEEN_LATE,
    /** The store returns requests in the reverse order of their arrival. */
    INBOX_REVERSED,
    /** The store sends no wake-ups. Polling alone works, but slowly, so promptness needs a check of its own. */
    WAKES_NEVER_SENT,
    /** The store sends no wake-ups, and no waiter polls. A wake-up is only a hint. */
    NO_WAKES_AND_NO_POLL,
    /** A wake-up carries the record of a swap that then fails to commit. */
    WAKE_UP_BEFORE_COMMIT,
    /** A client trusts the record in a wake-up, even if it is older than the last response. */
    LATE_WAKE_UP_BELIEVED,
    /** Revisions restart when the store loses its data. Tokens must keep increasing. */
    REVISIONS_START_AGAIN,
    /** A store that has lost data grants at once, although the holder of a forgotten grant is still at work. */
    PAUSE_SKIPPED,
    /** A read sometimes omits a hold. A client that rewrites a document must have read all of it. */
    READ_FORGETS_A_HOLD,
    /** A write that grants the lock does not wait for the disk. Only a write that grants nothing may skip that. */
    GRANT_UNFLUSHED,
    /**
     * The client does not check whether a crash has undone an unflushed release, so a forgotten claim of a live session
     * returns.
     */
    UNFLUSHED_RELEASE_FORGOTTEN,
    /**
     * A client completes a document from the queue that it knows, and compares no digest. Claims also leave the middle
     * of a queue, so a difference needs a digest.
     */
    DELTA_UNVERIFIED,
    /** Sessions expire by the wall clock of the client that asks. */
    EXPIRY_BY_CLIENT_CLOCK,
    /** A session is ended before its lease is over, because another client says so. */
    LIVING_BURIED,
    /** A session is reported as dead, but lives on. It must be marked as dead before any client treats it so. */
    DEAD_IN_NAME_ONLY,
    /** A heartbeat revives a dead session, instead of failing. */
    BEAT_REVIVES,
    /** No client removes the claims of dead sessions. */
    DEAD_NEVER_BURIED,
    /** The lease counts from the arrival of the response, not from the sending of the request. */
    LEASE_FROM_REPLY,
    /** The response to an earlier heartbeat is mistaken for the response to the latest. */
    LEASE_FROM_RETRY,
    /** The holder uses its whole lease, without a margin for clocks that run at different speeds. */
    NO_MARGIN,
    /** A hold has no deadline, and stays valid until its holder is told otherwise. */
    NO_DEADLINE,
    /** An extension revives a hold that has reached its maximum hold time, although its lock has passed on. */
    EXPIRED_HOLD_EXTENDED,
    /** A holder is not told that its session is lost, and goes on working. */
    LOSS_UNTOLD,
    /** A client soon stops closing a lost session, which then blocks locks after a long outage. */
    LOST_SESSION_LEFT_OPEN,
    /** A request without a response is reported as failed, although it may have been applied. */
    UNKNOWN_TAKEN_FOR_FAILED,
    /** After an unknown outcome, the client does not look for a claim that a late request has left behind. */
    ORPHAN_KEPT,
    /** A hand-over inside a process keeps the token. Each holder needs its own. */
    HAND_OVER_WITHOUT_TOKEN,
    /** A process hands a lock over among its threads without a limit, and starves other processes. */
    HAND_OVER_UNBOUNDED,
    /** A kept lock uses the tokens of the next revision, which belong to the next holder. */
    KEPT_TOKENS_OVERRUN,

    /** A recalled lock is released while a hold still uses it. */
    KEPT_RECALLED_IN_USE,

    /** A kept lock is released neither when it is recalled nor when it is idle. */
    KEPT_FOR_EVER,

    /** A wait without a time limit fails when its session is lost, instead of queueing again. */
    UNLIMITED_WAIT_GIVES_UP,
    /** A caller inherits the expired time limit of the caller ahead of it in its process, and is turned away. */
    TIMEOUT_INHERITED,
    /** A try ends only after several failures in a row, instead of after one request timeout. */
    TRY_WITHOUT_DEADLINE,

    /** A releasing client ignores the response. If its successor has left, it must grant the next claim at once. */
    REST_LEFT_TO_OTHERS,
    /** A ticket gets its number from its place in the inbox, whose order may still change. */
    NUMBER_GUESSED,
    /** A stored claim loses its mode: a whole semaphore becomes one permit, and exclusive becomes shared. */
    MODE_LOST,
    /** A snapshot omits the waiters. */
    SNAPSHOT_FORGETS_QUEUE,
    /** A snapshot omits the remembered replies, which a retry after a restart needs. */
    SNAPSHOT_FORGETS_REPLIES,
    /** A replica skips an entry. */
    REPLICA_SKIPS_ENTRY,
    /** A replica applies an entry twice. */
    REPLICA_APPLIES_TWICE,
    /** A replica that rejoins applies the first entry a second time. */
    REJOIN_APPLIES_TWICE,
    /** A replica accepts a snapshot without comparing its digest, and so spreads its writer's mistake. */
    DIGEST_UNVERIFIED,
    /** A log does not tell its participants that it has lost entries which they have read. */
    LOSS_OF_TAIL_UNTOLD,
    /** A replica applies an entry with its own time instead of the entry's, so replicas differ. */
    REPLICA_TAKES_ITS_TIME,
    /** A log that has lost its latest entries does not raise its counter, and so repeats tokens. */
    LIFT_FORGOTTEN,
    /** An expiry is applied without checking the session and the term, so a late one ends a renewed session. */
    EXPIRY_UNCHECKED,
    /** A retry gets a new number, which makes it a second request. */
    RETRY_RENUMBERED,
    /** The lease of a silent session restarts again and again, so the session never ends. */
    EXPIRY_BEGINS_ANEW,
    /**
     * A server acknowledges heartbeats without confirming that it still leads, so a deposed leader keeps sessions
     * alive.
     */
    BEAT_ACKNOWLEDGED_ALONE,
    /** A service omits the holds of a resumed session, so its client believes that it has lost them. */
    RESUME_FORGETS_GRANTS,
    /** A service sends a resumed session's events to its old connection. */
    TOLD_ON_THE_OLD_LINE,
    /** A late call on an old connection moves the session back to that connection. */
    LATE_LINE_TAKES_SESSION,
    /** A client does not resend the calls that were unanswered when its connection ended. */
    LINE_END_FORGETS_CALLS,
    /** A client does not resend a release that was only accepted, and that a failing leader can lose. */
    ACCEPTED_RELEASE_FORGOTTEN,
    /** A service accepts a release ahead of the log without checking that its hold still exists. */
    RELEASE_ACCEPTED_BLINDLY,
    /** A claim on several locks is sent as a claim on one. */
    TOGETHER_APART,
    /** Claims name no actor, so no deadlock among them can be detected. */
    DEADLOCK_UNNOTICED,
    /** A resubmitted operation gets a new id, so the resource cannot know that it is done. */
    WORK_RENUMBERED,
    /** An operation with an unknown outcome counts as done, instead of being submitted again. */
    WORK_TAKEN_FOR_DONE,
    /** A holder delivers the results of merged work to the wrong claims. */
    RESULTS_MIXED_UP,
    /** A worker reports a transaction without a response as failed, although it may have been committed. */
    UNKNOWN_WORK_CALLED_FAILED,
    /** A client reports the operations of a failed claim as not applied, although a holder may have applied them. */
    SENT_WORK_CALLED_UNSEEN,
    /** The resource forgets that an operation has failed, so a late copy applies it. */
    FAILURE_FORGOTTEN,
    /** A multi-lock keeps the names that it has tried ahead while it waits for a smaller one. */
    MULTI_LOCK_KEEPS_GREATER_NAMES,
    /** The resource checks no token. A lock alone does not stop a late holder. */
    RESOURCE_UNFENCED;

    /**
     * Returns the bugs that only a world with a lock service has.
     *
     * @return those bugs
     */
    public static Set<PlantedBug> ofServices() {
        return EnumSet.range(EXPIRY_BEGINS_ANEW, DEADLOCK_UNNOTICED);
    }

    /**
     * Returns the bugs that only show where callers merge their work.
     *
     * @return those bugs
     */
    public static Set<PlantedBug> ofMerging() {
        return EnumSet.range(WORK_RENUMBERED, FAILURE_FORGOTTEN);
    }
}
