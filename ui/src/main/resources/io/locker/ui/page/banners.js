// Says when the content is old, incomplete or missing, and when an election has no leader.

import { byId, h, patch } from './dom.js';
import { currentRoute, href } from './route.js';
import { count, duration, userText } from './text.js';

/** @import { ApiError } from './api.js' */
/** @import { Child } from './dom.js' */
/** @import { Status } from './types.js' */
/** @typedef {{key: string, tone: string, headline: string, text: Child[]}} Banner */

/** If a pass over all names takes longer than this, the page is no longer live for every lock. */
const SLOW_PASS_MILLIS = 5000;

/**
 * @param {Status | null} status the last known status
 * @param {ApiError | null} error why the last request failed
 */
export function showBanners(status, error) {
    const banners = error ? [ofError(error)] : status ? ofStatus(status) : [];
    patch(byId('banners', HTMLElement), banners.map(({ key, tone, headline, text }) => (
        h(`div.banner.${tone}`, { 'data-key': key }, h('strong', {}, headline), ' ', ...text))));
    // Screen readers get only the headlines, because the rest changes every second.
    patch(byId('announcer', HTMLElement), banners.map(each => each.headline).join(' ') || 'The page is live.');
}

/**
 * @param {string} key
 * @param {string} tone
 * @param {string} headline
 * @param {Child[]} text
 * @returns {Banner}
 */
function banner(key, tone, headline, ...text) {
    return { key, tone, headline, text };
}

/** @param {ApiError} error */
function ofError(error) {
    if (error.status === 401) {
        return banner('login', 'info', 'This page requires a login.',
            h('button.primary', { 'data-action': 'login' }, 'Log in'));
    }
    if (error.isRefusal) {
        return banner('refused', 'bad', 'The server refused the request.', userText(error.message));
    }
    const detail = h('code.detail', {}, userText(error.message));
    if (error.status === 404 || error.status === 307) {
        return banner('leader', 'bad', 'This node gets no data for the page from the leader.',
            'The leader may have the page turned off, or not trust this node. Use ',
            h('code', {}, 'locker ui'), ' meanwhile; the page keeps trying.', detail);
    }
    if (error.status !== 0) {
        return banner('failed', 'bad', 'The server cannot answer.',
            'Nothing below is being updated; the page keeps trying.', detail);
    }
    return banner('disconnected', 'bad', 'The page has lost its server.',
        'Nothing below is being updated. Check that ', h('code', {}, 'locker ui'),
        ' or the lock server is running; the page keeps trying.', detail);
}

/** @param {Status} status */
function ofStatus({ state, error, ageMillis, scan, viewer, counts, hasQueues }) {
    const isLive = state === 'live';
    return [
        state === 'unavailable' && banner('unavailable', 'bad', 'The backend is unavailable.',
            ageMillis === null ? 'Nothing has been read from it yet.'
                : `The page shows what was true ${duration(ageMillis)} ago, and its durations stand still.`,
            ' It resumes when the backend answers.', h('code.detail', {}, userText(error ?? ''))),
        scan.read > 0 && !scan.complete && banner('partial', 'warn', 'Not all locks have been read yet.',
            `${count(scan.read, 'lock')} so far`,
            scan.readUpTo !== null && [', up to ', h('code', {}, userText(scan.readUpTo))],
            '. Counts, order, search and cycles do not include later names.'),
        isLive && counts.leaderless > 0 && currentRoute().name !== 'elections' && banner('leaderless', 'bad',
            `${count(counts.leaderless, 'election')} without a leader.`,
            h('a', { href: href('elections') }, 'Show the elections')),
        !hasQueues && banner('no-queues', 'info', 'This backend has no queues.',
            'Its waiters poll, so the page can show neither waits nor cycles.'),
        isLive && scan.omitted > 0 && banner('omitted', 'warn', 'There are too many locks to list.',
            `The page leaves out ${count(scan.omitted, 'lock')} without waiters.`),
        isLive && scan.complete && (scan.passMillis ?? 0) > SLOW_PASS_MILLIS && banner('slow', 'info',
            'Some locks are read less often.',
            `Reading all locks takes ${duration(scan.passMillis ?? 0)}, so a change to a lock without known waiters `
            + 'can take that long to appear. Open a lock to follow it live.'),
        viewer.restricted && banner('restricted', 'info', 'Access rules apply.',
            'The page shows only the locks that you may inspect.'),
    ].filter(each => each !== false);
}
