'use strict';

/**
 * Resolves after a time, or rejects with the signal's reason.
 * @param {number} millis
 * @param {AbortSignal} [signal]
 * @returns {Promise<void>}
 */
function sleep(millis, signal) {
    return new Promise((resolve, reject) => {
        signal?.throwIfAborted();
        const abort = () => {
            clearTimeout(timer);
            reject(signal?.reason);
        };
        const timer = setTimeout(() => {
            signal?.removeEventListener('abort', abort);
            resolve();
        }, Math.max(0, millis));
        signal?.addEventListener('abort', abort, { once: true });
    });
}

/**
 * Resolves when a promise has settled, or after a time.
 * @param {number} millis
 * @param {Promise<unknown>} promise
 * @returns {Promise<void>}
 */
function atMost(millis, promise) {
    return new Promise(resolve => {
        const end = () => {
            clearTimeout(timer);
            resolve();
        };
        const timer = setTimeout(end, millis);
        promise.then(end, end);
    });
}

module.exports = { atMost, sleep };
