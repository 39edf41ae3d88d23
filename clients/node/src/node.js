import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { createSecureContext, TLSSocket } from 'node:tls';
import { UnavailableError } from './errors.js';

/** @typedef {{method: string, path: string, body?: object, signal?: AbortSignal}} Request */
/** @typedef {{status: number, clusterId: string, content: string}} Response */

export const CLUSTER_ID = 'locker-cluster-id';

/** A node's certificate has failed verification. */
export class UntrustedError extends Error {}

/** One URL of the lock server. Each request has its own connection, and uses no proxy. */
export class Node {
    #agent;
    #protocol;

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
        this.#protocol = secure ? https : http;
        this.#agent = secure ? new https.Agent({ secureContext: createSecureContext(tls) }) : new http.Agent();
    }

    /**
     * @param {Request} request
     * @param {Record<string, string>} headers
     * @param {number} timeout the milliseconds for everything from the name lookup to the end of the response
     * @returns {Promise<Response>}
     */
    async send({ method, path, body, signal }, headers, timeout) {
        const request = this.#protocol.request(this.url, { method, path, headers, signal, agent: this.#agent });
        let timer;
        try {
            return await new Promise((resolve, reject) => {
                timer = setTimeout(() => reject(new UnavailableError('timed out')), Math.max(0, timeout));
                request.on('error', error => {
                    const untrusted = request.socket instanceof TLSSocket && request.socket.authorizationError;
                    reject(untrusted ? new UntrustedError(error.message) : error);
                });
                request.on('response', response => {
                    const status = Number(response.statusCode);
                    const clusterId = String(response.headers[CLUSTER_ID] ?? '');
                    text(response).then(content => resolve({ status, clusterId, content }), reject);
                });
                request.end(JSON.stringify(body));
            });
        } finally {
            clearTimeout(timer);
            request.destroy();
        }
    }
}
