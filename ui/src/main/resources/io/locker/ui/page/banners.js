// Says when the content is old, incomplete or missing, and raises the alarms that concern every view.

import { loginAdvice, wasTokenRefused } from './api.js';
import { byId, h, patch } from './dom.js';
import { currentRoute, href } from './route.js';
import { count, duration, number, userText } from './text.js';

/** @import { ApiError } from './api.js' */
/** @import { Connection } from './connection.js' */
/** @import { Child } from './dom.js' */
/** @import { Status } from './types.js' */
/** @typedef {{key: string, tone: string, headline: string, text: Child[]}} Banner */

/** If a pass over all names takes longer than this, the page is no longer live for every lock. */
const SLOW_PASS_MILLIS = 5000;

/** The banners that come and go while the page loads. They follow the content, so that they do not move it. */
const PROGRESS = new Set(['resuming', 'checking', 'partial']);

/** @param {Connection} connection */
export function showBanners(connection) {
    const { status, error } = connection;
    const banners = [...ofConnection(connection), ...(status && !error ? ofStatus(status) : [])];
    patch(byId('banners', HTMLElement), banners.filter(each => !PROGRESS.has(each.key)).map(element));
    patch(byId('progress', HTMLElement), banners.filter(each => PROGRESS.has(each.key)).map(element));
    // The dialog covers the page, so it needs banners of its own.
    patch(byId('break-banners', HTMLElement), byId('break-dialog', HTMLDialogElement).open
        && ofConnection(connection).map(element));
    // Screen readers get only the headlines, because the rest changes every second.
    patch(byId('announcer', HTMLElement), banners.map(each => each.headline).join(' ') || 'The page is live.');
}

/** @param {Banner} content */
function element({ key, tone, headline, text }) {
    return h(`div.banner.${tone}`, { 'data-key': key }, h('strong', {}, headline), ' ', ...text);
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

/**
 * Says why the page is not current, or why its login has ended.
 *
 * @param {Connection} connection
 */
function ofConnection({ status, error, isLate, silentMillis }) {
    const age = typeof status?.ageMillis === 'number'
        ? `The page shows what was true ${duration(status.ageMillis + silentMillis)} ago. `
        : 'Nothing has been read yet. ';
    const isAnswered = !error && !isLate;
    return [
        (wasTokenRefused() || error?.status === 401) && ofLogin(),
        error !== null && error.status !== 401 && ofError(error, age),
        !error && isLate && banner('late', 'bad', 'The server of this page does not answer.', age,
            'It resumes when the server answers.'),
        isAnswered && status?.state === 'unavailable' && banner('unavailable', 'bad', 'The backend is unavailable.',
            age, 'It resumes when the backend answers.', h('code.detail', {}, userText(status.error ?? ''))),
        isAnswered && status?.state === 'starting' && status.ageMillis !== null
            && banner('resuming', 'warn', 'The backend is being read again.', age),
    ].filter(each => each !== false);
}

function ofLogin() {
    const button = h('button.primary', { 'type': 'button', 'data-action': 'login' }, 'Log in');
    return wasTokenRefused()
        ? banner('login', 'bad', 'The server refused the login token.', 'It is wrong, or no longer valid. ',
            loginAdvice(), button)
        : banner('login', 'info', 'This page requires a login.', button);
}

/**
 * @param {ApiError} error
 * @param {string} age a sentence about the age of the content
 */
function ofError(error, age) {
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
            age, 'It keeps trying.', detail);
    }
    return banner('disconnected', 'bad', 'The page has lost its server.',
        age, 'Check that ', h('code', {}, 'locker ui'),
        ' or the lock server is running; the page keeps trying.', detail);
}

/** @param {Status} status */
function ofStatus({ state, scan, viewer, counts, nodes, hasQueues }) {
    const isLive = state === 'live';
    return [
        !!(nodes?.unhealthy || nodes?.electing) && banner('nodes', 'bad', ofNodes(nodes),
            currentRoute().name !== 'nodes' && h('a', { href: href('nodes') }, 'Show the nodes')),
        isLive && scan.complete && [counts.cycles, counts.leaderless].includes(null) && banner('checking', 'warn',
            'Checking for cycles and elections without a leader.', 'Either must last 5 s to be shown.'),
        scan.read > 0 && !scan.complete && banner('partial', 'warn', 'Not all locks have been read yet.',
            `${count(scan.read, 'lock')} so far`,
            scan.readUpTo !== null && [', up to ', h('code', {}, userText(scan.readUpTo))],
            '. Counts, order, search and cycles do not include later names.'),
        isLive && !!counts.leaderless && currentRoute().name !== 'elections' && banner('leaderless', 'bad',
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

/** @param {NonNullable<Status['nodes']>} nodes */
function ofNodes({ count: total, unhealthy, down, electing }) {
    const all = count(total, 'node');
    if (!electing) {
        return `${number(unhealthy)} of ${all} unhealthy.`;
    }
    return down ? `${number(down)} of ${all} down, and an election is under way.` : 'An election is under way.';
}
