// Talks to the server that served the page, and keeps the login token for this tab.

const TOKEN_KEY = `locker-token ${location.pathname}`;
const TIMEOUT_MILLIS = 15_000;

let tokenRefused = false;
let advice = '';

/** A request that failed. Its status is 0 if no answer arrived. */
export class ApiError extends Error {
    /**
     * @param {number} status
     * @param {string} message
     */
    constructor(status, message) {
        super(message);
        this.status = status;
    }

    /** Whether repeating the request is of no use. A route that is missing may come with the next leader. */
    get isRefusal() {
        return this.status >= 400 && this.status < 500 && this.status !== 404 && this.status !== 429;
    }
}

export function hasToken() {
    return sessionStorage.getItem(TOKEN_KEY) !== null;
}

/** Whether the last login has ended because the server refused its token. */
export function wasTokenRefused() {
    return tokenRefused;
}

/** Returns a sentence on where a valid token comes from, which the server gave as it refused one, or nothing. */
export function loginAdvice() {
    return advice;
}

/** @param {string | null} token null to log out */
export function setToken(token) {
    tokenRefused = false;
    if (token === null) {
        sessionStorage.removeItem(TOKEN_KEY);
    } else {
        sessionStorage.setItem(TOKEN_KEY, token);
    }
}

/**
 * Reads a route.
 *
 * @param {string} route
 * @param {URLSearchParams} [query]
 */
export function get(route, query = new URLSearchParams()) {
    return request(`api/${route}?${query}`, {});
}

/**
 * Breaks a lock, if it is still held with the fencing token, and its grants still have the given digest.
 *
 * @param {{name: string, token: string, grants: string, reason: string}} form
 */
export function breakLock(form) {
    return request('api/break', { method: 'POST', body: new URLSearchParams(form) });
}

/**
 * Sends a request. Drops a login token that the server rejects.
 *
 * @param {string} url
 * @param {RequestInit} options
 * @returns {Promise<{status: import('./types.js').Status}>}
 * @throws {ApiError}
 */
async function request(url, options) {
    const token = sessionStorage.getItem(TOKEN_KEY);
    const headers = token === null ? undefined : { Authorization: `Bearer ${token}` };
    const signal = AbortSignal.timeout(TIMEOUT_MILLIS);
    const response = await fetch(url, { ...options, headers, signal, redirect: 'manual' }).catch(() => null);
    if (response?.type === 'opaqueredirect') {
        throw new ApiError(307, 'The request was redirected, to the leader or by a proxy.');
    }
    const body = await response?.json().catch(() => null);
    if (response?.ok && body) {
        return body;
    }
    if (!response || response.ok) {
        throw new ApiError(0, 'The server of this page did not answer.');
    }
    if (response.status === 401 && token !== null && token === sessionStorage.getItem(TOKEN_KEY)) {
        setToken(null);
        tokenRefused = true;
        advice = String(body?.advice ?? '');
    }
    throw new ApiError(response.status,
        String(body?.message ?? body?.detail ?? `The server refused the request. status=${response.status}`));
}
