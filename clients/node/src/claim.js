'use strict';

const os = process.getBuiltinModule('node:os');
const { BusyError, describe, isClaimGone, LostError, UnavailableError } = require('./errors.js');
const { leaseEnd, Session } = require('./session.js');
const { atMost, inBackground } = require('./time.js');
const { NO_PLACE } = require('./waiters.js');

/** @import * as api from './api.js' */
/** @import { LockRequest, Wait } from './session.js' */
/**
 * What the claims of one client share.
 * @typedef {object} ClientState
 * @property {import('./pool.js').SessionPool} pool
 * @property {import('./waiters.js').Waiters} waiters
 * @property {import('./tokens.js').HighestTokens} tokens
 * @property {Set<Claim>} claims
 * @property {Map<string, number>} holds the number of holds of each lock
 * @property {Set<AbortSignal>} bodies the signals of the holds under which a body of `withLock` runs
 */

/** How long an aborted call waits until its claim has left the queue. The client goes on trying afterwards. */
const LEAVE_MILLIS = 1_000;
/** How long `close` waits for the work under a hold to stop, and how long it or a later release takes at most. */
const GRACE_MILLIS = 1_000;
const CLOSE_MILLIS = 5_000;

/**
 * The holds of closed clients whose work has not ended.
 * @type {Set<Claim>}
 */
const outlivingClose = new Set();

/** One claim, from the request to the release. The program sees only its hold. */
class Claim {
    #client;
    #request;
    /** @type {Session | undefined} */
    #session;
    #token = 0n;
    #expires = 0;
    #waiting = new AbortController();
    #lost = new AbortController();
    #isReleased = false;
    #isClosed = false;
    /** Whether the server is known to have the claim, so that its session is of further use after a release. */
    #isCertain = false;
    /** @type {NodeJS.Timeout | undefined} */
    #nextRenewal;
    /** @type {NodeJS.Timeout | undefined} keeps the process running, which renewals do not */
    #keepAlive;
    /** @type {AbortController | undefined} */
    #renewal;
    /** @type {Promise<void> | undefined} */
    #ending;
    /** @type {Promise<void> | undefined} the end of an earlier session, for which an aborted call does not wait */
    #givingBack;
    /** @type {PromiseWithResolvers<void>} */
    #ended = Promise.withResolvers();

    /**
     * @param {ClientState} client
     * @param {LockRequest} request
     */
    constructor(client, request) {
        this.#client = client;
        this.#request = request;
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
            const { name } = this.#request;
            const { holds, tokens, waiters } = this.#client;
            const seen = tokens.of(name);
            const limits = { giveUp: performance.now() + waitMillis, signal: this.#waiting.signal };
            const grant = await waiters.acquire(this.#request, limits, wait => this.#ask(wait));
            this.#waiting.signal.throwIfAborted();
            this.#accept(BigInt(grant.token), seen);
            holds.set(name, (holds.get(name) ?? 0) + 1);
            this.#isCertain = true;
            this.#keepAlive = setInterval(() => {}, this.#request.ttl);
            this.#renewLater(leaseEnd(grant));
        } catch (error) {
            const { aborted } = this.#waiting.signal;
            const failure = error instanceof BusyError && !aborted ? this.#explain(error) : error;
            await (aborted ? atMost(LEAVE_MILLIS, this.#end()) : this.#end());
            throw failure;
        } finally {
            signal?.removeEventListener('abort', abort);
        }
        const release = () => this.#release();
        const check = () => this.#check();
        return { token: this.#token, signal: this.#lost.signal, check, release, [Symbol.asyncDispose]: release };
    }

    /**
     * Ends a wait with an error. A hold is reported as lost, but stays on the server.
     * @param {Error} error
     */
    async close(error) {
        this.#isClosed = true;
        if (!this.#token) {
            this.#waiting.abort(error);
        } else if (!this.#isReleased) {
            this.#lose(error.message);
            await atMost(GRACE_MILLIS, this.#ended.promise);
            if (!this.#ending) {
                return this.#releaseAtExit();
            }
        }
        return this.#ended.promise;
    }

    /** When the process has nothing left to do, no work runs under this hold. */
    #releaseAtExit() {
        if (outlivingClose.size === 0) {
            process.once('beforeExit', Claim.#endOutliving);
        }
        outlivingClose.add(this);
    }

    static #endOutliving() {
        outlivingClose.forEach(claim => claim.#end());
    }

    /**
     * Queues again with a new session if one has ended, as after a pause of this process.
     * @param {Wait} wait
     */
    async #ask(wait) {
        const { name, ttl, fields } = this.#request;
        const { pool } = this.#client;
        const holder = `${os.hostname()}:${process.pid}`;
        wait.signal.throwIfAborted();
        for (this.#session = pool.take(ttl); ; this.#session = new Session(pool.cluster, ttl)) {
            try {
                if (!this.#session.id) {
                    await this.#session.open(holder, wait);
                }
                return await this.#session.acquire(name, { ...fields, holder }, wait);
            } catch (error) {
                if (wait.signal.aborted || !(error instanceof BusyError || isClaimGone(error))) {
                    throw error;
                }
                this.#isCertain = error instanceof BusyError;
                this.#givingBack = this.#giveBack();
                await atMost(Infinity, this.#givingBack, wait.signal);
                if (error instanceof BusyError) {
                    throw error;
                }
            }
        }
    }

    /** @param {BusyError} error */
    #explain(error) {
        const { name } = this.#request;
        const message = 'The lock is held by another call of this client; a nested call waits for the outer one.';
        const isNested = this.#client.holds.has(name) && !error.message.startsWith(NO_PLACE);
        return isNested ? new BusyError(`${message} name=${name}`) : error;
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
        this.#nextRenewal = inBackground(() => this.#renew(), (expires - performance.now()) / 4);
    }

    async #renew() {
        if (this.#isClosed && !this.#client.bodies.has(this.#lost.signal)) {
            return; // nothing shows where the work of `acquire` ends, so its lease does
        }
        const { signal } = this.#renewal = new AbortController();
        try {
            const session = this.#runningSession();
            const expires = await session.renew(this.#expires, signal);
            signal.throwIfAborted();
            this.#runningSession();
            this.#renewLater(expires);
        } catch (error) {
            if (!signal.aborted) {
                this.#isCertain = false;
                this.#lose(describe(error));
            }
        }
    }

    #runningSession() {
        if (!this.#session || performance.now() >= this.#expires) {
            throw new LostError('The lease has expired.');
        }
        return this.#session;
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
        return this.#ending ??= this.#finish();
    }

    async #finish() {
        const { claims, holds, waiters } = this.#client;
        const { name } = this.#request;
        clearInterval(this.#keepAlive);
        clearTimeout(this.#nextRenewal);
        this.#renewal?.abort();
        if (outlivingClose.delete(this) && outlivingClose.size === 0) {
            process.off('beforeExit', Claim.#endOutliving);
        }
        await Promise.all([this.#givingBack, this.#giveBack()]);
        if (this.#token) {
            holds.set(name, Number(holds.get(name)) - 1);
            if (!holds.get(name)) {
                holds.delete(name);
            }
            waiters.released(this.#request);
        }
        claims.delete(this);
        this.#ended.resolve();
    }

    /** Keeps the session for the next claim only if the server has confirmed the end of this one. */
    async #giveBack() {
        const { pool } = this.#client;
        const [session, isCertain] = [this.#session, this.#isCertain];
        const limit = this.#isClosed ? performance.now() + CLOSE_MILLIS : Infinity;
        const deadline = Math.min(pool.cluster.deadline(), limit);
        this.#session = undefined;
        this.#isCertain = false;
        if (session && isCertain) {
            try {
                await session.release(deadline);
                await (this.#isClosed ? session.close(deadline) : pool.put(session, deadline));
                return;
            } catch (error) {
                // A lease that ends during an outage after the work is no loss.
                if (isClaimGone(error) && performance.now() < this.#expires) {
                    this.#lose(describe(error));
                }
            }
        }
        await session?.close(deadline);
    }

    /** @param {string} reason */
    #lose(reason) {
        const fields = `name=${this.#request.name} token=${this.#token} reason=${reason}`;
        clearInterval(this.#keepAlive);
        this.#lost.abort(new LostError(`The lock was lost. ${fields}`));
    }
}

exports.Claim = Claim;
exports.CLOSE_MILLIS = CLOSE_MILLIS;
