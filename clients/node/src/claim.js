'use strict';

const { hostname } = require('node:os');
const { BusyError, describe, isClaimGone, LostError, UnavailableError } = require('./errors.js');
const { leaseEnd, Session } = require('./session.js');
const { atMost } = require('./time.js');

/** @import * as api from './api.js' */
/**
 * What the claims of one client share.
 * @typedef {{pool: import('./pool.js').SessionPool, tokens: import('./tokens.js').HighestTokens, claims: Set<Claim>}}
 *     ClientState
 */
/** @typedef {{name: string, ttl: number, fields: {mode?: string}}} LockRequest */

/** How long an aborted call waits until its claim has left the queue. The client goes on trying afterwards. */
const LEAVE_MILLIS = 1_000;
/** How long the work under a hold may take to stop, before a closing client releases the lock. */
const CLOSE_GRACE_MILLIS = 1_000;
/** @type {typeof Symbol.asyncDispose} */
const ASYNC_DISPOSE = Symbol.asyncDispose ?? Symbol.for('nodejs.asyncDispose');

/** One claim, from the request to the release. The program sees only its hold. */
class Claim {
    #client;
    #request;
    #session;
    #token = 0n;
    #expires = 0;
    #waiting = new AbortController();
    #lost = new AbortController();
    #isReleased = false;
    /** Whether the server is known to have the claim, so that its session is of further use after a release. */
    #isCertain = false;
    /** @type {NodeJS.Timeout | undefined} */
    #nextRenewal;
    /** @type {AbortController | undefined} */
    #renewal;
    /** @type {Promise<void> | undefined} */
    #ending;
    #onEnd = () => {};
    /** @type {Promise<void>} */
    #ended = new Promise(resolve => this.#onEnd = resolve);

    /**
     * @param {ClientState} client
     * @param {LockRequest} request
     */
    constructor(client, request) {
        this.#client = client;
        this.#request = request;
        this.#session = client.pool.take(request.ttl);
        client.claims.add(this);
    }

    /**
     * Waits for the lock. It rejects after the claim has left the queue.
     * @param {number} waitMillis
     * @param {AbortSignal} [signal]
     * @returns {Promise<api.Hold>}
     */
    async acquire(waitMillis, signal) {
        const abort = () => this.#waiting.abort(signal?.reason);
        signal?.addEventListener('abort', abort);
        try {
            const seen = this.#client.tokens.of(this.#request.name);
            const grant = await this.#awaitGrant(performance.now() + waitMillis);
            this.#waiting.signal.throwIfAborted();
            this.#accept(BigInt(grant.token), seen);
            this.#isCertain = true;
            this.#renewLater(leaseEnd(grant));
        } catch (error) {
            const { aborted } = this.#waiting.signal;
            this.#isCertain = error instanceof BusyError && !aborted;
            await (aborted ? atMost(LEAVE_MILLIS, this.#end()) : this.#end());
            throw error;
        } finally {
            signal?.removeEventListener('abort', abort);
        }
        const release = () => this.#release();
        const check = () => this.#check();
        return { token: this.#token, signal: this.#lost.signal, check, release, [ASYNC_DISPOSE]: release };
    }

    /**
     * Ends a wait with an error. A hold is reported as lost, and released after its work has had time to stop.
     * @param {Error} error
     */
    async close(error) {
        if (!this.#token) {
            this.#waiting.abort(error);
        } else if (!this.#isReleased) {
            this.#lose(error.message);
            await atMost(CLOSE_GRACE_MILLIS, this.#ended);
            this.#end();
        }
        await this.#ended;
    }

    /**
     * Queues again with a new session if one has ended, as after a pause of this process.
     * @param {number} giveUp
     */
    async #awaitGrant(giveUp) {
        const { name, ttl, fields } = this.#request;
        const { cluster } = this.#client.pool;
        const holder = `${hostname()}:${process.pid}`;
        const wait = { giveUp, deadline: giveUp + cluster.failoverTimeout, signal: this.#waiting.signal };
        while (true) {
            try {
                if (!this.#session.id) {
                    await this.#session.open(holder, wait);
                }
                return await this.#session.acquire(name, { ...fields, holder }, wait);
            } catch (error) {
                if (wait.signal.aborted || !isClaimGone(error)) {
                    throw error;
                }
            }
            await this.#session.close(cluster.deadline());
            this.#session = new Session(cluster, ttl);
        }
    }

    /**
     * @param {bigint} token
     * @param {bigint} seenBefore the highest token at the request, because grants that overlap may arrive in any order
     */
    #accept(token, seenBefore) {
        const { name, fields } = this.#request;
        const seen = fields.mode === 'exclusive' ? this.#client.tokens.of(name) : seenBefore;
        if (token <= seen) {
            throw new UnavailableError('The server\'s tokens have decreased, so the grant was rejected; see "After a'
                + ` loss of data" in docs/backends/locker.md. name=${name} token=${token} seen=${seen}`);
        }
        this.#client.tokens.record(name, token);
        this.#token = token;
    }

    /** @param {number} expires */
    #renewLater(expires) {
        this.#expires = expires;
        this.#nextRenewal = setTimeout(() => this.#renew(), Math.max(0, expires - performance.now()) / 4);
    }

    async #renew() {
        const { signal } = this.#renewal = new AbortController();
        try {
            this.#check();
            const expires = await this.#session.renew(this.#expires, signal);
            this.#check();
            this.#renewLater(expires);
        } catch (error) {
            if (!signal.aborted) {
                this.#isCertain = false;
                this.#lose(describe(error));
            }
        }
    }

    #check() {
        this.#noteExpiry();
        this.#lost.signal.throwIfAborted();
        if (this.#isReleased) {
            throw new LostError(`The hold was released. name=${this.#request.name}`);
        }
    }

    #noteExpiry() {
        if (!this.#isReleased && performance.now() >= this.#expires) {
            this.#lose('The lease has expired.');
        }
    }

    async #release() {
        const isRepeated = this.#isReleased;
        this.#noteExpiry();
        this.#isReleased = true;
        await this.#end();
        if (!isRepeated) {
            this.#lost.signal.throwIfAborted();
        }
    }

    #end() {
        return this.#ending ??= this.#giveBack().finally(() => {
            this.#client.claims.delete(this);
            this.#onEnd();
        });
    }

    /** Keeps the session for the next claim only if the server has confirmed the end of this one. */
    async #giveBack() {
        const { pool } = this.#client;
        const deadline = pool.cluster.deadline();
        clearTimeout(this.#nextRenewal);
        this.#renewal?.abort();
        if (this.#isCertain) {
            try {
                await this.#session.release(deadline);
                pool.put(this.#session);
                return;
            } catch (error) {
                // A lease that ends during an outage after the work is no loss.
                if (isClaimGone(error) && performance.now() < this.#expires) {
                    this.#lose(describe(error));
                }
            }
        }
        await this.#session.close(deadline);
    }

    /** @param {string} reason */
    #lose(reason) {
        const fields = `name=${this.#request.name} token=${this.#token} reason=${reason}`;
        this.#lost.abort(new LostError(`The lock was lost. ${fields}`));
    }
}

module.exports = { ASYNC_DISPOSE, Claim };
