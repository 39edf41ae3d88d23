'use strict';

const { Claim, CLOSE_MILLIS } = require('./claim.js');
const { Cluster } = require('./cluster.js');
const { LockerError } = require('./errors.js');
const { Node } = require('./node.js');
const { SessionPool } = require('./pool.js');
const { atMost } = require('./time.js');
const { HighestTokens } = require('./tokens.js');
const { Waiters } = require('./waiters.js');

/** @import * as api from './api.js' */

const DAY_MILLIS = 86_400_000;
/** How long a call that `close` ends waits for the other releases, because its rejection may end the process. */
const CLOSING_MILLIS = 2_000;

/** @implements {api.Client} */
class Client {
    /** @type {import('./claim.js').ClientState} */
    #state;
    /** @type {Promise<void> | undefined} */
    #closing;

    /**
     * @param {string | readonly string[]} urls
     * @param {api.ClientOptions} options
     */
    constructor(urls, { bearer, tls, failoverTimeoutMillis = 10_000, logger = console, ...unknown } = {}) {
        refuseOptions(unknown);
        checkRange('failoverTimeoutMillis', failoverTimeoutMillis, 1, Infinity);
        if (typeof logger?.warn !== 'function') {
            throw new TypeError('The option logger must have a method warn, as the console has.');
        }
        const nodes = (typeof urls === 'string' ? urls.split(',') : urls).map(url => new Node(url, tls));
        const cluster = new Cluster(nodes, { bearer, failoverTimeout: failoverTimeoutMillis, logger });
        const [pool, waiters] = [new SessionPool(cluster), new Waiters(cluster)];
        const tokens = new HighestTokens();
        this.#state = { pool, waiters, tokens, claims: new Set(), holds: new Map(), bodies: new Set() };
    }

    /**
     * @template T
     * @param {string} name
     * @param {(hold: api.Hold) => T | PromiseLike<T>} body
     * @param {api.LockOptions} [options]
     */
    async withLock(name, body, options) {
        if (typeof body !== 'function') {
            throw new TypeError('The arguments must be the name of a lock, a function, and then any options.');
        }
        const hold = await this.acquire(name, options);
        this.#state.bodies.add(hold.signal);
        try {
            const result = await body(hold);
            await hold.release();
            return result;
        } catch (error) {
            await hold.release().catch(() => {});
            await this.#awaitClosing();
            throw error;
        } finally {
            this.#state.bodies.delete(hold.signal);
        }
    }

    /**
     * @param {string} name
     * @param {api.LockOptions} options
     */
    async acquire(name, { waitMillis = 1_000, ttlMillis = 30_000, purpose, signal, ...kind } = {}) {
        if (typeof name !== 'string' || name === '') {
            throw new TypeError('The name of a lock must be a string that is not empty.');
        }
        checkRange('waitMillis', waitMillis, 0, Infinity);
        checkRange('ttlMillis', ttlMillis, 100, DAY_MILLIS);
        if (typeof (purpose ?? '') !== 'string' || (signal && typeof signal.throwIfAborted !== 'function')) {
            throw new TypeError('The option purpose must be a string, and signal an AbortSignal.');
        }
        const request = { name, ttl: ttlMillis, fields: { ...demandOf(kind), purpose } };
        signal?.throwIfAborted();
        try {
            if (this.#closing) {
                throw closedError();
            }
            return await new Claim(this.#state, request).acquire(waitMillis, signal);
        } catch (error) {
            await this.#awaitClosing();
            throw error;
        }
    }

    close() {
        // The listeners of a hold's signal run later, so that they already find the client closed.
        return this.#closing ??= atMost(CLOSE_MILLIS, Promise.resolve().then(async () => {
            await Promise.all([...this.#state.claims].map(claim => claim.close(closedError())));
            await this.#state.pool.drain();
        }));
    }

    [Symbol.asyncDispose]() {
        return this.close();
    }

    async #awaitClosing() {
        if (this.#closing) {
            await atMost(CLOSING_MILLIS, this.#closing);
        }
    }
}

function closedError() {
    return new LockerError('The client was closed.');
}

/** @param {api.LockOptions} kind */
function demandOf({ shared = false, limit, permits = 1, ...unknown }) {
    refuseOptions(unknown);
    if (limit === undefined && permits === 1) {
        return { mode: shared ? 'shared' : 'exclusive' };
    }
    if (shared || limit === undefined) {
        throw new TypeError(`A semaphore needs a limit, and is not shared. permits=${permits} limit=${limit}`);
    }
    checkRange('permits', permits, 1, limit);
    return { permits, limit };
}

/** @param {object} unknown */
function refuseOptions(unknown) {
    if (Object.keys(unknown).length > 0) {
        throw new TypeError(`An option is unknown. options=${Object.keys(unknown)}`);
    }
}

/**
 * @param {string} option
 * @param {unknown} value
 * @param {number} min
 * @param {number} max
 */
function checkRange(option, value, min, max) {
    if (!(typeof value === 'number' && value >= min && value <= max)) {
        throw new RangeError(`An option must be a number in its range. ${option}=${value} min=${min} max=${max}`);
    }
}

exports.Client = Client;
