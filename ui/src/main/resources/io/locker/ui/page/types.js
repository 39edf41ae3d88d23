// The answers of the server, as io.locker.ui.web.ViewJson writes them. Only the type check reads this file.
// Fields that end in Millis are durations as of the answer. Tokens are strings, because they may exceed 2^53.
// An optional field may be missing, because a follower serves this page with the answers of its leader.

/**
 * @typedef {object} Status
 * @property {string} address
 * @property {'starting' | 'live' | 'unavailable'} state
 * @property {boolean} [checking] whether it is too early to say that nothing is wrong
 * @property {string | null} error
 * @property {number | null} ageMillis null if nothing has been read
 * @property {{complete: boolean, read: number, readUpTo: string | null, passMillis: number | null,
 *     omitted: number}} scan
 * @property {Record<'locks' | 'held' | 'contended' | 'waiters' | 'deadHolders' | 'clients' | 'elections'
 *     | 'shardGroups' | 'jobs' | 'failedJobs', number> & Record<'cycles' | 'selfWaits' | 'leaderless', number | null>}
 *     counts null if not known yet
 * @property {boolean} hasNodes
 * @property {{count: number, unhealthy: number, down?: number, electing?: boolean} | null} [nodes] null if their
 *     health is not known
 * @property {boolean} hasQueues
 * @property {boolean} keepsObserving
 * @property {string | null} [observer] identifies the node that answers, if the lock server serves the page
 * @property {{user: string | null, restricted: boolean, breaking: 'off' | 'login' | 'on'}} viewer
 */

/**
 * @template T
 * @typedef {{status: Status, total: number, offset: number, items: T[]}} Listing
 */

/** @typedef {'alive' | 'dead' | 'unknown'} Liveness */
/** @typedef {{client: string, session: string}} Session */
/** @typedef {Session & {purpose: string, mode: string, permits: number, liveness: Liveness}} Claimant */
/**
 * @typedef {Claimant & {token: string, heldMillis: number, heldAtLeast: boolean, released: boolean,
 *     kept: boolean}} Holder
 */
/** @typedef {Claimant & {position: number, waitMillis: number, waitAtLeast: boolean}} Waiter */

/**
 * @typedef {object} Lock
 * @property {string} name
 * @property {'lock' | 'semaphore' | 'election' | 'shard' | 'members'} kind
 * @property {number} limit
 * @property {number} holderCount
 * @property {number} waiterCount
 * @property {Holder[]} holders
 * @property {Waiter[]} waiters
 * @property {number | null} longestWaitMillis
 * @property {boolean} waitAtLeast
 * @property {boolean} inCycle
 * @property {boolean} leaderless
 * @property {{text: string, ageMillis: number, truncated: boolean} | null} value
 * @property {number} readAgoMillis
 */

/**
 * @typedef {{name: string, isPrefix: boolean, lockCount: number, waiterCount: number, deadHolders: number,
 *     inCycle: boolean, leaderless: boolean, longestWaitMillis: number | null, waitAtLeast: boolean}} Group
 */

/** @typedef {{stepMillis: number, waiters: (number | null)[]}} WaiterHistory oldest first; null if not observed */

/**
 * @typedef {object} Edge `from` waits for `to`
 * @property {'holds' | 'queued' | 'encloses'} kind
 * @property {Session} from
 * @property {Session} to
 * @property {string | null} lock
 * @property {number | null} waitMillis
 * @property {boolean} waitAtLeast
 * @property {boolean} inCycle
 */

/** @typedef {Session & {clientCount: number, waitCount: number, inCycle: boolean, edges: Edge[]}} Blocker */
/** @typedef {{verdict: 'likely' | 'possible', explanation: string, forMillis: number, edges: Edge[]}} Cycle */
/** @typedef {{client: string, lockCount: number, locks: string[]}} SelfWait */

/**
 * @typedef {Session & {liveness: Liveness, holdCount: number, waitCount: number, holds: string[], waitsFor: string[],
 *     longestWaitMillis: number | null, waitAtLeast: boolean, inCycle: boolean, sessionCount: number,
 *     program?: string}} Client
 */

/**
 * @typedef {{name: string, leader: Holder | null, value: string | null, transferTo: string | null,
 *     candidateCount: number, candidates: Waiter[], leaderlessMillis: number | null,
 *     leaderlessAtLeast: boolean}} Election
 */

/** @typedef {Session & {member: string, liveness: Liveness, shardCount: number, shards: string[]}} Member */
/** @typedef {{name: string, ownedCount: number, members: Member[]}} ShardGroup */

/**
 * @typedef {{client: string, token: string, exitCode: number, at: number, sinceEndMillis: number,
 *     durationMillis: number, ending: string, result: string}} Run
 */
/**
 * @typedef {{name: string, running: boolean, failed: boolean, sinceSuccessMillis: number | null, runs: Run[],
 *     state: string, detail: string | null, paused: boolean, nextRunAt: number | null}} Job
 */

/**
 * @typedef {{id: number, at: number, agoMillis: number, kind: string, lock: string | null, client: string | null,
 *     token: string | null, detail: string | null, label?: string, observer?: string}} LockEvent
 */

/**
 * @typedef {{name: string, role: string, healthy: boolean | null, lag: number | null, term: number | null,
 *     sessions: number | null, locks: number | null, detail: string | null}} ClusterNode
 */

/**
 * A view shows the answer of the API route that has its name.
 *
 * @template T
 * @typedef {object} View
 * @property {string} title
 * @property {string} subtitle
 * @property {string} [search] what the search field matches, if the view has one
 * @property {(answer: T) => string} [section] the view that the navigation marks, if it is another one
 * @property {(answer: T, query: URLSearchParams, sinceMillis: number) => import('./dom.js').Child} render is also
 *     given the time since the answer arrived
 */

export {};
