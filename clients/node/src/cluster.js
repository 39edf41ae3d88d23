'use strict';

const { ConnectionBudget } = require('./budget.js');
const { describe, LockerError, RefusedError, UnavailableError } = require('./errors.js');
const { CLUSTER_ID, UntrustedError, WrongPortError } = require('./node.js');
const { jitter, sleep } = require('./time.js');

/** @import { Node, Request, Response } from './node.js' */
/**
 * A successful response, and the monotonic time at which its request was sent.
 * @typedef {{sent: number, session: string, state: string, token: string, number: string, expiresInMillis: number}}
 *     Reply
 */

/** The pause doubles each time that all nodes have failed. */
const FIRST_PAUSE_MILLIS = 100;
const LONGEST_PAUSE_MILLIS = 1_000;
const SURVEY_MILLIS = 1_000;
/** An outage is logged once it has lasted a second, and then twice a minute. */
const LOG_DELAY_MILLIS = 1_000;
const LOG_INTERVAL_MILLIS = 30_000;

/** The listed nodes. It follows no redirect, and ignores what a node of another cluster answers. */
class Cluster {
    servedAt = -Infinity;
    #nodes;
    #logger;
    #budget = new ConnectionBudget();
    /** @type {Map<Node, unknown>} of the call that failed last */
    #failures = new Map();
    #preferred = 0;
    #hasAnswered = false;
    #nextLog = 0;
    #id = '';
    /** @type {Promise<Map<Node, string>> | undefined} one for all calls, because it needs further connections */
    #surveying;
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

    /** Returns the error of a call whose time has run out before its turn. */
    unavailableError() {
        return unavailable(this.#failures);
    }

    /**
     * Tries the nodes in turn until the deadline.
     * @param {Request} request must be safe to repeat
     * @param {number} timeout for each node
     * @param {number} deadline
     * @param {number} began since when the program has waited for this
     */
    async call(request, timeout, deadline, began = performance.now()) {
        if (!await this.#budget.take(request, deadline)) {
            throw this.unavailableError();
        }
        try {
            return await this.#tryNodes(request, timeout, deadline, began);
        } finally {
            this.#budget.giveBack();
        }
    }

    /**
     * @param {Request} request
     * @param {number} timeout
     * @param {number} deadline
     * @param {number} began
     * @returns {Promise<Reply>}
     */
    async #tryNodes(request, timeout, deadline, began) {
        /** @type {Map<Node, unknown>} */
        const failures = new Map();
        const first = this.#preferred;
        let index = first;
        let backoff = FIRST_PAUSE_MILLIS;
        for (let sent = performance.now(); sent < deadline; sent = performance.now()) {
            const node = this.#nodes[index];
            const headers = this.#id ? { ...this.#headers, [CLUSTER_ID]: this.#id } : this.#headers;
            try {
                const response = await this.#send(node, request, headers, Math.min(timeout, deadline - sent));
                await this.#checkId(node, response.clusterId, deadline);
                const body = this.#read(request, response);
                this.#preferred = index;
                this.#hasAnswered = true;
                this.#nextLog = 0;
                return { ...body, sent };
            } catch (error) {
                request.signal?.throwIfAborted();
                if (error instanceof LockerError && !(error instanceof UnavailableError)) {
                    throw error;
                }
                this.#failures = failures.set(node, error);
            }
            if (failures.size === this.#nodes.length) {
                this.#allFailed(failures, performance.now() - began, deadline === Infinity);
            }
            index = this.#preferred = (index + 1) % this.#nodes.length;
            const left = deadline - performance.now();
            let pause = FIRST_PAUSE_MILLIS;
            if (index === first) { // near its deadline, as at the end of a lease, a call must not miss a recovery
                pause = Math.max(pause, Math.min(backoff, left / 8));
                backoff = Math.min(2 * backoff, LONGEST_PAUSE_MILLIS);
            }
            await sleep(Math.min(jitter(pause), left), { signal: request.signal, isBackground: request.isRenewal });
        }
        throw unavailable(failures.size > 0 ? failures : this.#failures);
    }

    /**
     * A new connection replaces an idle one to another node, so that the budget covers those too.
     * @param {Node} node
     * @param {Request} request
     * @param {Record<string, string>} headers
     * @param {number} timeout
     */
    #send(node, request, headers, timeout) {
        if (node.idleConnections().length === 0) {
            this.#nodes.flatMap(other => other.idleConnections())[0]?.destroy();
        }
        return node.send(request, headers, timeout);
    }

    /**
     * Returns the body of a success. Throws UnavailableError if another node may do better.
     * @param {Request} request
     * @param {Response} response
     */
    #read({ lock }, { status, content }) {
        const body = content.startsWith('{') ? JSON.parse(content) : {};
        const code = String(body.type).split('urn:locker:problem:')[1];
        const isSuccess = status < 300 && body.session;
        if ((isSuccess || code) && lock && (body.name ?? lock) !== lock) {
            throw new LockerError('The server has answered for another lock; a proxy must pass the path on unchanged.'
                + ` name=${lock} answered=${body.name}`);
        }
        if (isSuccess) {
            this.servedAt = performance.now();
            return body;
        }
        const detail = body.detail ?? `The response is not from Locker's HTTP API. status=${status}`;
        if (status >= 400 && status < 500 && ![408, 421].includes(status) && code && code !== 'repeated') {
            this.servedAt = performance.now();
            throw new RefusedError(detail, code);
        }
        throw new UnavailableError(detail);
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
        if (found !== this.#id) {
            this.#surveying ??= this.#survey(node, found, deadline).finally(() => this.#surveying = undefined);
        }
        const reports = new Map(found === this.#id ? [] : await this.#surveying);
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
     * Returns the cluster ids of the nodes that report one in time.
     * @param {Node} known
     * @param {string} found the id of that node
     * @param {number} deadline
     * @returns {Promise<Map<Node, string>>}
     */
    async #survey(known, found, deadline) {
        const timeout = Math.min(SURVEY_MILLIS, deadline - performance.now());
        const reports = new Map([[known, found]]);
        await Promise.allSettled(this.#nodes.filter(node => node !== known).map(async node => {
            const { clusterId } = await this.#send(node, { method: 'GET', path: '/livez' }, {}, timeout);
            if (clusterId) {
                reports.set(node, clusterId);
            }
        }));
        return reports;
    }
}

/** @param {Map<Node, unknown>} failures */
function unavailable(failures) {
    return new UnavailableError(`No node has served the request in time. ${list(failures)}`);
}

/** @param {Map<Node, unknown>} failures */
function list(failures) {
    return `failures=${JSON.stringify([...failures].map(([node, error]) => `${node.url}: ${describe(error)}`))}`;
}

exports.Cluster = Cluster;
