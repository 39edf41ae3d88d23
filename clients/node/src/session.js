'use strict';

const { BusyError, busyError, RefusedError } = require('./errors.js');

/** @import { Cluster, Reply } from './cluster.js' */
/** @typedef {{name: string, ttl: number, fields: {mode?: string, permits?: number, limit?: number}}} LockRequest */
/**
 * The times at which a claim began and gives up, the deadline for reaching a node, the signal that ends the wait, and
 * what to call when the server says that the claim must wait.
 * @typedef {object} Wait
 * @property {number} began
 * @property {number} giveUp
 * @property {number} deadline
 * @property {AbortSignal} signal
 * @property {boolean} needsTicket however short the wait is
 * @property {(number: bigint) => Promise<boolean>} awaitPoll gets the ticket's number, and says if the poll may wait
 */

/** The share of a lease on which the client relies, because the server's clock may run faster. */
const CLOCK_MARGIN = 0.99;
/** The time that the server gives a Java client to return a kept lock. */
const RECALL_MILLIS = 500;
/** The server remembers its replies to this many request numbers. Skipping them frees the replies of earlier claims. */
const REQUEST_WINDOW = 5_000;

/**
 * Counts the lease from the sending of the request, because the response may have been delayed.
 * @param {Reply} reply
 */
function leaseEnd(reply) {
    return reply.sent + CLOCK_MARGIN * reply.expiresInMillis;
}

/** @param {number} millis */
function duration(millis) {
    return `${Math.ceil(Math.max(0, millis))}ms`;
}

/** A session with one claim at a time. A request may be sent twice, because its number makes a copy harmless. */
class Session {
    id = '';
    #cluster;
    #timeout;
    /** The name of the claim's lock; empty if the server has no claim. */
    #lock = '';
    #claim = 1 - REQUEST_WINDOW;

    /**
     * @param {Cluster} cluster
     * @param {number} ttl
     */
    constructor(cluster, ttl) {
        this.ttl = ttl;
        this.#cluster = cluster;
        // A renewal must be able to try several stalled nodes within one lease.
        this.#timeout = Math.min(4_000, Math.max(250, ttl / 6));
    }

    /**
     * @param {string} holder
     * @param {Wait} wait
     */
    async open(holder, { began, deadline, signal }) {
        const request = { method: 'POST', path: '/v1/sessions', body: { ttl: duration(this.ttl), holder }, signal };
        this.id = (await this.#cluster.call(request, this.#timeout, deadline, began)).session;
    }

    /**
     * Returns a grant whose lease still runs, or throws BusyError when the wait is over.
     * @param {string} name
     * @param {object} fields
     * @param {Wait} wait
     */
    async acquire(name, fields, wait) {
        const { giveUp, deadline, signal } = wait;
        this.#lock = name;
        this.#claim += REQUEST_WINDOW;
        let reply = await this.#submit({ ...fields, request: String(this.#claim) }, wait);
        while (reply.state !== 'held' || leaseEnd(reply) <= performance.now()) {
            const isWaiting = reply.state !== 'held';
            if (isWaiting && performance.now() >= giveUp) {
                throw busyError(name);
            }
            const isWatch = isWaiting && await wait.awaitPoll(BigInt(reply.number));
            // Short polls renew the session, and reveal a node that has stalled.
            const poll = isWatch ? Math.max(0, Math.min(this.#timeout, this.ttl / 6, giveUp - performance.now())) : 0;
            const query = `session=${encodeURIComponent(this.id)}&claim=${this.#claim}&wait=${duration(poll)}`;
            const request = { method: 'GET', path: this.#path(`ticket?${query}`), lock: name, signal };
            reply = await this.#cluster.call(request, poll + this.#timeout, deadline);
        }
        return reply;
    }

    /**
     * @param {object} fields
     * @param {Wait} wait
     */
    async #submit(fields, { giveUp, deadline, signal, needsTicket }) {
        const wait = giveUp - performance.now();
        if (wait > RECALL_MILLIS || needsTicket) {
            return this.#cluster.call(this.#post('ticket', fields, signal), this.#timeout, deadline);
        }
        try {
            const request = this.#post('acquire', { ...fields, wait: duration(wait) }, signal);
            return await this.#cluster.call(request, RECALL_MILLIS + this.#timeout, deadline);
        } catch (error) {
            if (error instanceof RefusedError && error.code === 'busy') {
                this.#lock = '';
                throw new BusyError(error.message);
            }
            throw error;
        }
    }

    /**
     * Returns the new end of the lease.
     * @param {number} deadline
     * @param {AbortSignal} signal
     */
    async renew(deadline, signal) {
        const request = this.#post('renew', { claim: String(this.#claim) }, signal);
        return leaseEnd(await this.#cluster.call(request, this.#timeout, deadline));
    }

    /**
     * Releases the lock or leaves the queue. Throws RefusedError if the claim was broken, or has ended.
     * @param {number} deadline
     */
    async release(deadline) {
        if (this.#lock) {
            const request = this.#post('release', { claim: String(this.#claim), request: String(this.#claim + 1) });
            await this.#cluster.call(request, this.#timeout, deadline);
        }
    }

    /**
     * Also undoes a request whose outcome is unknown. If that fails, the session ends with its lease.
     * @param {number} deadline
     */
    async close(deadline) {
        if (this.id) {
            const request = { method: 'DELETE', path: `/v1/sessions/${encodeURIComponent(this.id)}` };
            await this.#cluster.call(request, this.#timeout, deadline).catch(() => {});
        }
    }

    /** @param {string} action */
    #path(action) {
        return `/v1/locks/${encodeURIComponent(this.#lock)}/${action}`;
    }

    /**
     * @param {string} action
     * @param {object} fields
     * @param {AbortSignal} [signal]
     */
    #post(action, fields, signal) {
        const [path, body] = [this.#path(action), { ...fields, session: this.id }];
        return { method: 'POST', path, body, signal, lock: this.#lock, isRenewal: action === 'renew' };
    }
}

exports.leaseEnd = leaseEnd;
exports.RECALL_MILLIS = RECALL_MILLIS;
exports.Session = Session;
