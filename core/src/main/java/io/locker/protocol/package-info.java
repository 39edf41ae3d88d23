/**
 * The store protocol: the requests that one process sends to a store, as state machines without threads, clocks or I/O.
 *
 * <p>The code of the client uses these words, beside those of the manual's glossary:
 *
 * <dl>
 *   <dt>audit
 *   <dd>the extra polls with which a client checks whether a request that got no response has taken effect after all.
 *       It is not the lock server's <i>audit log</i>
 *   <dt>bury
 *   <dd>to mark an expired session as ended in the store, so that no late heartbeat can renew it. Other clients may
 *       then remove its claims
 *   <dt>document
 *   <dd>the state of one lock, with its holders and waiters, as the text that a store keeps
 *   <dt>inbox
 *   <dd>the part of a lock's record to which clients append (<i>post</i>) operations, such as an acquire. An operation
 *       stays there until a client applies it to the lock's document
 *   <dt>knock
 *   <dd>a key beside a lock in a versioned store. A client whose writes to the lock keep losing conflicts creates that
 *       key (it <i>knocks</i>) to ask the other clients to wait
 *   <dt>linger
 *   <dd>of a lock: to stay taken after its release, until its minimum hold time is over
 *   <dt>note
 *   <dd>a message in a lock's state for the owner of a claim. It says that the hold was broken, or carries the result
 *       of merged work
 *   <dt>orphan
 *   <dd>a claim that the backend still has, although its client has given it up
 *   <dt>participant
 *   <dd>a client of a log
 *   <dt>revision floor
 *   <dd>a number that a versioned store keeps, and that is at least the revision of every deleted lock. A lock that is
 *       created again starts above it, so its tokens keep rising
 *   <dt>settle
 *   <dd>of a worker: to give an operation at a merge point its result or its failure
 *   <dt>standing
 *   <dd>the status of a claim at the backend, such as granted, queued or unknown
 *   <dt>standing back
 *   <dd>what a client of a versioned store does when it sees another client's knock: it delays its own writes to that
 *       lock, so that the other client's write can succeed
 *   <dt>swap
 *   <dd>a write that replaces a record only if nobody has changed it since it was read; a compare-and-set
 *   <dt>sweep
 *   <dd>a client's periodic clean-up, which removes the claims and sessions of dead clients, even from locks that
 *       nobody asks for again
 *   <dt>time entry
 *   <dd>an entry of a log that changes no lock, and only advances the time of the lock table
 *   <dt>tombstone
 *   <dd>a key that a client writes in place of another client's session that seems to be gone. A read can be outdated,
 *       but if this write succeeds, the session is really gone
 * </dl>
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.protocol;

import org.jspecify.annotations.NullMarked;
