// The top of the page: the backend, the state of the connection, the login, and the links to the views.

import { hasToken } from './api.js';
import { stateOf } from './connection.js';
import { byId, h, patch } from './dom.js';
import { href } from './route.js';
import { count, number, userText } from './text.js';

/** @import { Connection } from './connection.js' */
/** @import { Status } from './types.js' */

const STATES = {
    connecting: { label: 'Connecting', tone: 'neutral' },
    checking: { label: 'Checking', tone: 'warn' },
    electing: { label: 'Electing a leader', tone: 'warn' },
    stale: { label: 'Stale', tone: 'bad' },
    live: { label: 'Live', tone: 'good' },
    unavailable: { label: 'Backend unavailable', tone: 'bad' },
    disconnected: { label: 'Disconnected', tone: 'bad' },
    refused: { label: 'Not updating', tone: 'neutral' },
};

/**
 * @param {Connection} connection
 * @param {string} section the view to mark as the current one
 */
export function showHeader(connection, section) {
    const { status } = connection;
    const state = STATES[stateOf(connection)];
    patch(byId('connection', HTMLElement),
        h('code.address', {}, status && userText(status.address)),
        h(`span.state.${state.tone}`, {}, state.label),
        status && viewer(status.viewer));
    patch(byId('views', HTMLElement), links(status, section));
}

/** @param {Status['viewer']} rights */
function viewer({ user, breaking }) {
    return [
        user !== null && h('span.muted', {}, userText(user)),
        breaking === 'off' && h('span.muted', {}, 'Read-only'),
        hasToken() ? h('button', { 'data-action': 'logout' }, 'Log out')
            : breaking === 'login' && h('button', { 'data-action': 'login' }, 'Log in'),
    ];
}

/**
 * @param {Status | null} status
 * @param {string} section
 */
function links(status, section) {
    const counts = status?.counts;
    const unhealthy = status?.nodes?.unhealthy;
    /**
     * @param {string} view
     * @param {string} label
     * @param {number} total
     * @param {string | null} alarm replaces the total
     * @param {string} tone of the alarm
     */
    const link = (view, label, total = 0, alarm = null, tone = 'bad') => (
        h('a', { 'href': href(view), 'aria-current': view === section && 'page' }, label, ' ',
            alarm ? h(`span.badge.${tone}`, {}, alarm) : total > 0 && h('span.badge', {}, number(total))));
    return [
        link('locks', 'Locks', counts?.locks),
        link('blocking', 'Blocking', counts?.waiters, counts?.cycles ? count(counts.cycles, 'cycle')
            : counts?.selfWaits ? `${number(counts.selfWaits)} unclear` : null, counts?.cycles ? 'bad' : 'warn'),
        link('clients', 'Clients', counts?.clients),
        link('elections', 'Elections', counts?.elections,
            counts?.leaderless ? `${number(counts.leaderless)} leaderless` : null),
        link('shards', 'Shards', counts?.shardGroups),
        link('jobs', 'Jobs', counts?.jobs, counts?.failedJobs ? `${number(counts.failedJobs)} failing` : null),
        link('timeline', 'Timeline'),
        status?.hasNodes && (status.nodes === null ? link('nodes', 'Nodes', 0, 'unknown', 'neutral')
            : link('nodes', 'Nodes', 0, unhealthy ? `${number(unhealthy)} unhealthy` : null)),
    ];
}
