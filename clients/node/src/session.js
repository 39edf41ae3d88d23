import { BusyError, RefusedError } from './errors.js';

/** @import { Cluster, Reply } from './cluster.js' */

/** The share of a lease on which the client relies, because the server's clock may run faster. */
const CLOCK_MARGIN = 0.99;
/** The time that the server gives a Java client to return a kept lock. */
const RECALL_MILLIS = 500;

/**
 * Counts the lease from the sending of the request, because the response may have been delayed.
 * @param {Reply} reply
 */
export function leaseEnd(reply) {
    return reply.sent + CLOCK_MARGIN * reply.expiresInMillis;
}

/** @param {number} millis */
function duration(millis) {
    return `${Math.ceil(Math.max(0, millis))}ms`;
}

/** A session with one claim. Any node may get a request twice, and a copy has no effect once the session ends. */
export class Session {
    #cluster;
    #path;
    #ttl;
    #timeout;
    #id = '';

    /**
     * @param {Cluster} cluster
     * @param {string} name
     * @param {number} ttl
     */
    constructor(cluster, name, ttl) {
        this.name = name;
        this.#cluster = cluster;
        this.#path = `/v1/locks/${encodeURIComponent(name)}`;
        this.#ttl = ttl;
        // A renewal must be able to try several stalled nodes within one lease.
        this.#timeout = Math.min(4_000, Math.max(250, ttl / 6));
    }

    /**
     * @param {string} holder
     * @param {number} deadline
     */
    async open(holder, deadline) {
        const request = { method: 'POST', path: '/v1/sessions', body: { ttl: duration(this.#ttl), holder } };
        this.#id = (await this.#cluster.call(request, this.#timeout, deadline)).session;
    }

    /**
     * Returns a grant whose lease still runs, or throws BusyError at `giveUp`.
     * @param {object} claim
     * @param {number} giveUp
     * @param {number} deadline
     */
    async acquire(claim, giveUp, deadline) {
        let reply = await this.#submit(claim, giveUp - performance.now(), deadline);
        while (reply.state !== 'held' || leaseEnd(reply) <= performance.now()) {
            // Short waits renew the session, and reveal a node that has stalled.
            const wait = Math.max(0, Math.min(this.#timeout, this.#ttl / 6, giveUp - performance.now()));
            if (wait === 0 && reply.state !== 'held') {
                throw new BusyError(`The lock is held by others. name=${this.name}`);
            }
            const path = `${this.#path}/ticket?session=${encodeURIComponent(this.#id)}&claim=1&wait=${duration(wait)}`;
            reply = await this.#cluster.call({ method: 'GET', path }, wait + this.#timeout, deadline);
        }
        return reply;
    }

    /**
     * @param {object} claim
     * @param {number} wait
     * @param {number} deadline
     */
    async #submit(claim, wait, deadline) {
        const body = { ...claim, session: this.#id, request: '1' };
        if (wait > RECALL_MILLIS) {
            return this.#cluster.call({ method: 'POST', path: `${this.#path}/ticket`, body }, this.#timeout, deadline);
        }
        try {
            const request = { method: 'POST', path: `${this.#path}/acquire`, body: { ...body, wait: duration(wait) } };
            return await this.#cluster.call(request, RECALL_MILLIS + this.#timeout, deadline);
        } catch (error) {
            throw error instanceof RefusedError && error.code === 'busy' ? new BusyError(error.message) : error;
        }
    }

    /**
     * Returns the new end of the lease.
     * @param {number} deadline
     * @param {AbortSignal} [signal]
     */
    async renew(deadline, signal) {
        const body = { session: this.#id, claim: '1' };
        const request = { method: 'POST', path: `${this.#path}/renew`, body, signal };
        return leaseEnd(await this.#cluster.call(request, this.#timeout, deadline));
    }

    /**
     * Releases the lock or leaves the queue. If that fails, the session ends with its lease.
     * @param {number} deadline
     */
    async close(deadline) {
        if (this.#id) {
            const request = { method: 'DELETE', path: `/v1/sessions/${encodeURIComponent(this.#id)}` };
            await this.#cluster.call(request, this.#timeout, deadline).catch(() => {});
        }
    }
}
