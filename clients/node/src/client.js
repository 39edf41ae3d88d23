import { hostname } from 'node:os';
import { Cluster } from './cluster.js';
import { isClaimGone } from './errors.js';
import { Lease } from './lease.js';
import { Node } from './node.js';
import { Session } from './session.js';

/** @import * as api from './api.js' */

const DAY_MILLIS = 86_400_000;

/** @implements {api.Client} */
export class Client {
    #cluster;
    #failoverTimeout;

    /**
     * @param {string | readonly string[]} urls
     * @param {api.ClientOptions} options
     */
    constructor(urls, { bearer, tls, failoverTimeoutMillis = 10_000, ...unknown } = {}) {
        refuseOptions(unknown);
        checkRange('failoverTimeoutMillis', failoverTimeoutMillis, 1, Infinity);
        const listed = typeof urls === 'string' ? urls.split(',') : urls;
        this.#cluster = new Cluster(listed.map(url => new Node(url, tls)), bearer);
        this.#failoverTimeout = failoverTimeoutMillis;
    }

    /**
     * @template T
     * @param {string} name
     * @param {(hold: api.Hold) => T | PromiseLike<T>} body
     * @param {api.LockOptions} options
     */
    async withLock(name, body, { waitMillis = 1_000, ttlMillis = 30_000, ...kind } = {}) {
        if (typeof name !== 'string' || name === '' || typeof body !== 'function') {
            throw new TypeError('The arguments must be the name of a lock, a function, and then any options.');
        }
        checkRange('waitMillis', waitMillis, 0, Infinity);
        checkRange('ttlMillis', ttlMillis, 100, DAY_MILLIS);
        const { session, lease } = await this.#acquire(name, ttlMillis, demandOf(kind), performance.now() + waitMillis);
        try {
            const result = await body(lease.hold);
            await lease.confirm(this.#deadline());
            return result;
        } finally {
            lease.stop();
            await session.close(this.#deadline());
        }
    }

    /**
     * Queues again with a new session if one ends during the wait, as after a pause of this process.
     * @param {string} name
     * @param {number} ttl
     * @param {object} demand
     * @param {number} giveUp
     */
    async #acquire(name, ttl, demand, giveUp) {
        const holder = `${hostname()}:${process.pid}`;
        const deadline = giveUp + this.#failoverTimeout;
        while (true) {
            const session = new Session(this.#cluster, name, ttl);
            try {
                await session.open(holder, deadline);
                const grant = await session.acquire({ ...demand, holder }, giveUp, deadline);
                return { session, lease: new Lease(session, grant) };
            } catch (error) {
                await session.close(this.#deadline());
                if (!isClaimGone(error)) {
                    throw error;
                }
            }
        }
    }

    #deadline() {
        return performance.now() + this.#failoverTimeout;
    }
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
