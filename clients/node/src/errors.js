'use strict';

// The failures that a client reports; api.d.ts says what each means.

class LockerError extends Error {
    name = 'LockerError';
}

class BusyError extends LockerError {
    name = 'BusyError';
}

class LostError extends LockerError {
    name = 'LostError';
}

class UnavailableError extends LockerError {
    name = 'UnavailableError';
}

class RefusedError extends LockerError {
    name = 'RefusedError';

    /**
     * @param {string} message
     * @param {string} code
     */
    constructor(message, code) {
        super(message);
        this.code = code;
    }
}

/** @param {string} name */
function busyError(name) {
    return new BusyError(`The lock is held by others. name=${name}`);
}

/**
 * Returns whether the server has said that a hold, or a place in the queue, no longer exists.
 * @param {unknown} error
 */
function isClaimGone(error) {
    return error instanceof RefusedError && ['broken', 'not-held', 'session-ended'].includes(error.code);
}

/**
 * @param {unknown} error
 * @returns {string}
 */
function describe(error) {
    // In a sandbox such as Jest's, Node's own errors are not instances of Error.
    const { errors, message } = Object(error);
    return Array.isArray(errors) ? errors.map(describe).join(', ') : String(message ?? error);
}

exports.BusyError = BusyError;
exports.busyError = busyError;
exports.describe = describe;
exports.isClaimGone = isClaimGone;
exports.LockerError = LockerError;
exports.LostError = LostError;
exports.RefusedError = RefusedError;
exports.UnavailableError = UnavailableError;
