'use strict';

/** Node runs a timer with a longer delay at once. */
const LONGEST_TIMER_MILLIS = 2 ** 31 - 1;

/**
 * Returns between half and all of a pause, so that callers who failed together do not return together.
 * @param {number} millis
 */
function jitter(millis) {
    return millis * (1 + Math.random()) / 2;
}

/**
 * Starts a timer that does not keep the process running.
 * @param {() => void} action
 * @param {number} millis
 */
function inBackground(action, millis) {
    const timer = setTimeout(action, Math.min(Math.max(0, millis), LONGEST_TIMER_MILLIS));
    timer.unref?.(); // a simulated browser's timers are numbers
    return timer;
}

/**
 * Resolves after a time or when it is woken, or rejects with the signal's reason.
 * @param {number} millis
 * @param {{signal?: AbortSignal, isBackground?: boolean, alarm?: {wake: () => void}}} options `alarm` receives the
 *     function that ends this sleep
 * @returns {Promise<void>}
 */
function sleep(millis, { signal, isBackground, alarm }) {
    return new Promise((resolve, reject) => {
        signal?.throwIfAborted();
        const end = () => {
            clearTimeout(timer);
            signal?.removeEventListener('abort', end);
            return signal?.aborted ? reject(signal.reason) : resolve();
        };
        const timer = inBackground(end, millis);
        if (!isBackground) {
            timer.ref?.();
        }
        signal?.addEventListener('abort', end);
        if (alarm) {
            alarm.wake = end;
        }
    });
}

/**
 * Resolves when a promise has settled or after a time, or rejects with the signal's reason.
 * @param {number} millis
 * @param {Promise<unknown>} promise
 * @param {AbortSignal} [signal]
 */
function atMost(millis, promise, signal) {
    const alarm = { wake() {} };
    promise.then(() => alarm.wake(), () => alarm.wake());
    return sleep(millis, { signal, alarm });
}

exports.atMost = atMost;
exports.inBackground = inBackground;
exports.jitter = jitter;
exports.sleep = sleep;
