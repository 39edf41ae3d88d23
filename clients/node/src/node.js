'use strict';

const http = process.getBuiltinModule('node:http');
const https = process.getBuiltinModule('node:https');
const { createSecureContext, TLSSocket } = process.getBuiltinModule('node:tls');
const { urlToHttpOptions } = process.getBuiltinModule('node:url');
const { UnavailableError } = require('./errors.js');
const { sleep } = require('./time.js');

/**
 * `lock` is the name that the response must have, if it has any. A renewal does not keep the process running.
 * @typedef {{method: string, path: string, body?: object, signal?: AbortSignal, lock?: string, isRenewal?: boolean}}
 *     Request
 */
/** @typedef {{status: number, clusterId: string, content: string}} Response */
/** @typedef {{wake: () => void, kind?: 'idle' | 'opening'}} Turn a request's right to use or open a connection */

const CLUSTER_ID = 'locker-cluster-id';
/** Idle connections keep no process alive. They end after half of the time that a node allows by default. */
const KEEP_ALIVE = { keepAlive: true, maxFreeSockets: Infinity, timeout: 60_000 };
/** Many handshakes at once would all time out, and each timeout would cause another. Renewals may begin two more. */
const MOST_OPENING = 4;
const OPENING_FOR_RENEWALS = 2;
const HTTP2_SETTINGS_FRAME = '040000000000';

/** A node's certificate has failed verification. */
class UntrustedError extends Error {}

/** The peer has answered in HTTP/2, as a node's gRPC port does. */
class WrongPortError extends Error {}

/** One URL of the lock server, and the idle connections to it. It uses no proxy. */
class Node {
    #agent;
    #protocol;
    #hostname;
    #port;
    #turns = { idle: 0, opening: 0 };
    /** @type {Set<Turn>} */
    #renewals = new Set();
    /** @type {Set<Turn>} */
    #others = new Set();

    /**
     * @param {string} url
     * @param {object} [tls]
     */
    constructor(url, tls) {
        if (!/^https?:\/\/[^/@?]+\/?$/i.test(url.trim())) {
            throw new TypeError('A URL must have only a scheme, a host and a port, such as http://127.0.0.1:7421.');
        }
        this.url = new URL(url).origin;
        const secure = this.url.startsWith('https:');
        if (tls && !secure) {
            throw new TypeError(`TLS settings need an https URL. url=${url}`);
        }
        ({ hostname: this.#hostname, port: this.#port } = urlToHttpOptions(new URL(url)));
        this.#protocol = secure ? https : http;
        this.#agent = secure
            ? new https.Agent({ ...KEEP_ALIVE, secureContext: createSecureContext(tls) })
            : new http.Agent(KEEP_ALIVE);
        this.#agent.on('free', () => this.#admit());
    }

    /**
     * @param {Request} request
     * @param {Record<string, string>} headers
     * @param {number} timeout the milliseconds for everything from the name lookup to the end of the response. The wait
     *     for a connection has the same limit, which it shares with the rest only for a renewal.
     */
    async send(request, headers, timeout) {
        const { signal, isRenewal } = request;
        const [queue, end] = [isRenewal ? this.#renewals : this.#others, performance.now() + timeout];
        /** @type {Turn} */
        const turn = { wake() {} };
        queue.add(turn);
        this.#admit();
        try {
            if (!turn.kind) {
                await sleep(timeout, { signal, isBackground: isRenewal, alarm: turn });
            }
            if (!turn.kind) {
                throw new UnavailableError('timed out');
            }
            return await this.#exchange(request, headers, isRenewal ? end - performance.now() : timeout, turn);
        } finally {
            queue.delete(turn);
            this.#endTurn(turn);
        }
    }

    /**
     * @param {Request} request
     * @param {Record<string, string>} headers
     * @param {number} timeout
     * @param {Turn} turn
     * @returns {Promise<Response>}
     */
    async #exchange({ method, path, body, signal, isRenewal }, headers, timeout, turn) {
        signal?.throwIfAborted();
        const options = { hostname: this.#hostname, port: this.#port, method, path, headers, agent: this.#agent };
        const request = this.#protocol.request(options);
        if (request.reusedSocket) {
            this.#endTurn(turn);
        } else {
            const ready = this.url.startsWith('https:') ? 'secureConnect' : 'connect';
            const endTurn = () => this.#endTurn(turn);
            // Bun 1.3 connects out of sight, and reports no event.
            request.on('socket', socket => socket.connecting ? socket.once(ready, endTurn) : endTurn());
        }
        let timer;
        let abort = () => {};
        try {
            return await new Promise((resolve, reject) => {
                abort = () => reject(signal?.reason);
                signal?.addEventListener('abort', abort);
                timer = setTimeout(() => reject(new UnavailableError('timed out')), Math.max(0, timeout));
                if (isRenewal) {
                    timer.unref?.();
                    request.on('socket', socket => socket.unref());
                }
                request.on('error', error => reject(explain(error, request)));
                request.on('response', response => {
                    const status = Number(response.statusCode);
                    const clusterId = String(response.headers[CLUSTER_ID] ?? '');
                    let content = '';
                    response.setEncoding('utf8').on('data', chunk => content += chunk).on('error', reject);
                    response.on('end', () => resolve({ status, clusterId, content }));
                });
                request.end(JSON.stringify(body));
            });
        } catch (error) {
            request.destroy();
            if (!signal?.aborted) {
                this.disconnect(); // the other connections may be dead too, and each would cost a timeout
            }
            throw error;
        } finally {
            clearTimeout(timer);
            signal?.removeEventListener('abort', abort);
        }
    }

    /** @param {Turn} turn */
    #endTurn(turn) {
        if (turn.kind) {
            this.#turns[turn.kind]--;
            turn.kind = undefined;
            this.#admit();
        }
    }

    #admit() {
        for (const turn of [...this.#renewals, ...this.#others]) {
            const hasIdle = this.idleConnections().length > this.#turns.idle;
            const most = MOST_OPENING + (this.#renewals.has(turn) ? OPENING_FOR_RENEWALS : 0);
            if (!hasIdle && this.#turns.opening >= most) {
                return;
            }
            turn.kind = hasIdle ? 'idle' : 'opening';
            this.#turns[turn.kind]++;
            this.#renewals.delete(turn);
            this.#others.delete(turn);
            turn.wake();
        }
    }

    /** Closes the idle connections. */
    disconnect() {
        this.idleConnections().forEach(socket => socket.destroy());
    }

    idleConnections() {
        return Object.values(this.#agent.freeSockets).flatMap(idle => idle ?? []).filter(socket => !socket.destroyed);
    }
}

/**
 * @param {Error & {rawPacket?: Buffer}} error
 * @param {import('node:http').ClientRequest} request
 */
function explain(error, request) {
    if (request.socket instanceof TLSSocket && request.socket.authorizationError) {
        return new UntrustedError(error.message);
    }
    if (error.rawPacket?.toString('hex', 3, 9) === HTTP2_SETTINGS_FRAME) {
        return new WrongPortError('This is a gRPC port; use the node\'s HTTP port, which is 7421 by default.');
    }
    return error.message === 'socket hang up'
        ? new UnavailableError('The connection was closed without a response. Is this an HTTP port?')
        : error;
}

exports.CLUSTER_ID = CLUSTER_ID;
exports.Node = Node;
exports.UntrustedError = UntrustedError;
exports.WrongPortError = WrongPortError;
