// Judges how far the viewer can rely on what the page shows.

/** @import { ApiError } from './api.js' */
/** @import { Status } from './types.js' */

/**
 * @typedef {object} Connection
 * @property {Status | null} status the last known status
 * @property {ApiError | null} error why the last request failed
 * @property {boolean} isLate whether the current request is overdue
 * @property {number} silentMillis the time since that status arrived
 */

/**
 * @param {Connection} connection
 * @returns {'refused' | 'disconnected' | 'stale' | 'connecting' | 'electing' | 'unavailable' | 'checking' | 'live'}
 */
export function stateOf({ status, error, isLate }) {
    if (error) {
        return error.isRefusal ? 'refused' : 'disconnected';
    }
    if (!status) {
        return 'connecting';
    }
    if (isLate) {
        return 'stale';
    }
    if (status.nodes?.electing) {
        return 'electing';
    }
    if (status.state === 'unavailable') {
        return 'unavailable';
    }
    return status.state === 'starting' || status.checking ? 'checking' : 'live';
}

/**
 * Returns whether the content may be outdated.
 *
 * @param {Connection} connection
 * @param {boolean} showsLocks false for the nodes, which are read even if the locks cannot be
 */
export function isOutdated({ status, error, isLate }, showsLocks) {
    return error !== null || isLate || (showsLocks && status !== null && status.state !== 'live');
}
