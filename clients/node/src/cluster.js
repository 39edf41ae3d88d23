'use strict';

const { describe, LockerError, RefusedError, UnavailableError } = require('./errors.js');
const { CLUSTER_ID, UntrustedError, WrongPortError } = require('./node.js');
const { sleep } = require('./time.js');

/** @import { Node, Request, Response } from './node.js' */
/**
 * A successful response, and the monotonic time at which its request was sent.
 * @typedef {{sent: number, session: string, state: string, token: string, expiresInMillis: number}} Reply
 */

const RETRY_PAUSE_MILLIS = 100;
const SURVEY_MILLIS = 1_000;
/** An outage is logged once it has lasted a second, and then twice a minute. */
const LOG_DELAY_MILLIS = 1_000;
const LOG_INTERVAL_MILLIS = 30_000;

/** The listed nodes. It follows no redirect, and ignores what a node of another cluster answers. */
class Cluster {
    #nodes;
    #logger;
    #preferred = 0;
    #hasAnswered = false;
    #nextLog = 0;
    #id = '';
    /** @type {Set<Node>} */
    #members = new Set();
    /** @type {Record<string, string>} */
    #headers = { 'content-type': 'application/json' };

    /**
     * @param {Node[]} nodes
     * @param {{bearer?: string, failoverTimeout: number, logger: import('./api.js').Logger}} options
     */
    constructor(nodes, { bearer, failoverTimeout, logger }) {
        if (nodes.length === 0) {
            throw new TypeError('The client needs at least one URL, such as http://127.0.0.1:7421.');
        }
        this.#nodes = nodes;
        this.#logger = logger;
        this.failoverTimeout = failoverTimeout;
        if (bearer !== undefined) {
            if (typeof bearer !== 'string' || !/^[ -~]+$/.test(bearer.trim())) {
                throw new TypeError('The bearer token must be a string with one line of ASCII characters.');
            }
            this.#headers.authorization = `Bearer ${bearer.trim()}`;
        }
    }

    /** Returns the deadline of a request that does not wait for a lock. */
    deadline() {
        return performance.now() + this.failoverTimeout;
    }

    /** Closes the idle connections. */
    disconnect() {
        this.#nodes.forEach(node => node.disconnect());
    }

    /**
     * Tries the nodes in turn until the deadline.
     * @param {Request} request must be safe to repeat
     * @param {number} timeout for each node
     * @param {number} deadline
     * @returns {Promise<Reply>}
     */
    async call(request, timeout, deadline) {
        /** @type {Map<Node, unknown>} */
        const failures = new Map();
        let index = this.#preferred;
        const began = performance.now();
        for (let sent = began; sent < deadline; sent = performance.now()) {
            const node = this.#nodes[index];
            const headers = this.#id ? { ...this.#headers, [CLUSTER_ID]: this.#id } : this.#headers;
            try {
                const response = await node.send(request, headers, Math.min(timeout, deadline - sent));
                await this.#checkId(node, response.clusterId, deadline);
                const body = read(response);
                this.#preferred = index;
                this.#hasAnswered = true;
                this.#nextLog = 0;
                return { ...body, sent };
            } catch (error) {
                request.signal?.throwIfAborted();
                if (error instanceof LockerError && !(error instanceof UnavailableError)) {
                    throw error;
                }
                failures.set(node, error);
            }
            if (failures.size === this.#nodes.length) {
                this.#allFailed(failures, performance.now() - began, deadline === Infinity);
            }
            index = this.#preferred = (index + 1) % this.#nodes.length;
            await sleep(Math.min(RETRY_PAUSE_MILLIS, deadline - performance.now()), request.signal);
        }
        throw new UnavailableError(`No node has served the request in time. ${list(failures)}`);
    }

    /**
     * Throws an error if further tries cannot help. Otherwise it logs the outage, if no time limit will report it.
     * @param {Map<Node, unknown>} failures
     * @param {number} elapsed
     * @param {boolean} isUnlimited
     */
    #allFailed(failures, elapsed, isUnlimited) {
        if ([...failures.values()].every(error => error instanceof UntrustedError)) {
            throw new LockerError(`No node has a trusted certificate; check the option tls. ${list(failures)}`);
        }
        if ([...failures.values()].every(error => error instanceof WrongPortError)) {
            throw new UnavailableError(`No URL names an HTTP port. ${list(failures)}`);
        }
        if (isUnlimited && !this.#hasAnswered && elapsed >= this.failoverTimeout) {
            throw new UnavailableError(`No node has ever answered; check the URLs. ${list(failures)}`);
        }
        if (isUnlimited && elapsed >= LOG_DELAY_MILLIS && performance.now() >= this.#nextLog) {
            this.#nextLog = performance.now() + LOG_INTERVAL_MILLIS;
            this.#logger.warn(`No node of the lock server serves; the client keeps trying. ${list(failures)}`);
        }
    }

    /**
     * @param {Node} node
     * @param {string} found
     * @param {number} deadline
     */
    async #checkId(node, found, deadline) {
        if (!found) {
            return;
        }
        this.#hasAnswered = true;
        const reports = found === this.#id ? new Map() : await this.#survey(node, deadline);
        reports.set(node, found);
        const ids = [...new Set(reports.values())].sort();
        if (ids.length > 1 && !this.#id) {
            throw new LockerError(`The URLs belong to different clusters; list the nodes of only one. ids=${ids}`);
        }
        // The client leaves its cluster only for a restored one, or for one that has replaced most of its nodes.
        const replaced = 2 * [...this.#members].filter(each => reports.has(each)).length > this.#members.size;
        if (found === this.#id) {
            this.#members.add(node);
        } else if (ids.length === 1 && (!this.#id || replaced || found.startsWith('restored-'))) {
            this.#id = found;
            this.#members = new Set(reports.keys());
        } else {
            throw new UnavailableError(`The node belongs to another cluster. expected=${this.#id} found=${found}`);
        }
    }

    /**
     * Returns the cluster ids of the other nodes that report one in time.
     * @param {Node} known
     * @param {number} deadline
     * @returns {Promise<Map<Node, string>>}
     */
    async #survey(known, deadline) {
        const timeout = Math.min(SURVEY_MILLIS, deadline - performance.now());
        const reports = new Map();
        await Promise.allSettled(this.#nodes.filter(node => node !== known).map(async node => {
            const { clusterId } = await node.send({ method: 'GET', path: '/livez' }, {}, timeout);
            if (clusterId) {
                reports.set(node, clusterId);
            }
        }));
        return reports;
    }
}

/**
 * Returns the body of a success. Throws UnavailableError if another node may do better.
 * @param {Response} response
 */
function read({ status, content }) {
    const body = content.startsWith('{') ? JSON.parse(content) : {};
    if (status < 300 && body.session) {
        return body;
    }
    const detail = body.detail ?? `The response is not from Locker's HTTP API. status=${status}`;
    const code = String(body.type).split('urn:locker:problem:')[1];
    if (status >= 400 && status < 500 && ![408, 421].includes(status) && code && code !== 'repeated') {
        throw new RefusedError(detail, code);
    }
    throw new UnavailableError(detail);
}

/** @param {Map<Node, unknown>} failures */
function list(failures) {
    return `failures=${JSON.stringify([...failures].map(([node, error]) => `${node.url}: ${describe(error)}`))}`;
}

module.exports = { Cluster };
