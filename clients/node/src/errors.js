// The failures that a client reports; api.d.ts says what each means.

export class LockerError extends Error {
    name = 'LockerError';
}

export class BusyError extends LockerError {
    name = 'BusyError';
}

export class LostError extends LockerError {
    name = 'LostError';
}

export class UnavailableError extends LockerError {
    name = 'UnavailableError';
}

export class RefusedError extends LockerError {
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

/**
 * Returns whether the server has said that a hold, or a place in the queue, no longer exists.
 * @param {unknown} error
 */
export function isClaimGone(error) {
    return error instanceof RefusedError && ['broken', 'not-held', 'session-ended'].includes(error.code);
}

/**
 * @param {unknown} error
 * @returns {string}
 */
export function describe(error) {
    if (error instanceof AggregateError) {
        return error.errors.map(describe).join(', ');
    }
    return error instanceof Error ? error.message : String(error);
}
