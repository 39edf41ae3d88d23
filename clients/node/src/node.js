'use strict';

const http = require('node:http');
const https = require('node:https');
const { createSecureContext, TLSSocket } = require('node:tls');
const { urlToHttpOptions } = require('node:url');
const { UnavailableError } = require('./errors.js');

/** @typedef {{method: string, path: string, body?: object, signal?: AbortSignal}} Request */
/** @typedef {{status: number, clusterId: string, content: string}} Response */

const CLUSTER_ID = 'locker-cluster-id';
/** Idle connections keep no process alive. They end after half of the time that a node allows by default. */
const KEEP_ALIVE = { keepAlive: true, maxFreeSockets: Infinity, timeout: 60_000 };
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
    }

    /**
     * @param {Request} request
     * @param {Record<string, string>} headers
     * @param {number} timeout the milliseconds for everything from the name lookup to the end of the response
     * @returns {Promise<Response>}
     */
    async send({ method, path, body, signal }, headers, timeout) {
        signal?.throwIfAborted();
        const options = { hostname: this.#hostname, port: this.#port, method, path, headers, agent: this.#agent };
        const request = this.#protocol.request(options);
        let timer;
        let abort = () => {};
        try {
            return await new Promise((resolve, reject) => {
                abort = () => reject(signal?.reason);
                signal?.addEventListener('abort', abort);
                timer = setTimeout(() => reject(new UnavailableError('timed out')), Math.max(0, timeout));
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

    /** Closes the idle connections. */
    disconnect() {
        Object.values(this.#agent.freeSockets).flat().forEach(socket => socket?.destroy());
    }
}

/**
 * @param {Error & {rawPacket?: Buffer}} error
 * @param {http.ClientRequest} request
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

module.exports = { CLUSTER_ID, Node, UntrustedError, WrongPortError };
