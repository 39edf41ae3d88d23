// All locks, the contended ones first, below the numbers that say whether anything is wrong.

import { h } from './dom.js';
import { empty, listing } from './listing.js';
import {
    badge, bar, cycleBadge, elapsed, holdBadges, leaderlessBadge, lockBadges, lockLink, markedClient, mode, more, note,
    purpose, row,
} from './parts.js';
import { href, hrefWith } from './route.js';
import { table } from './table.js';
import { number, userText } from './text.js';
import { waiterChart } from './waiter-chart.js';

/** @import { Child } from './dom.js' */
/** @import { Group, Listing, Lock, Status, View, WaiterHistory } from './types.js' */
/**
 * @typedef {{history: WaiterHistory | null, orderKnown?: boolean, heldBy?: string, awaitedBy?: string}
 *     & (Listing<Lock> & {grouped: false} | Listing<Group> & {grouped: true})} Answer
 */

const FILTERS = new Map([['contended', 'contended locks'], ['dead', 'locks with dead holders']]);
const QUEUE_DOTS = 8;

/** @type {View<Answer>} */
export const locks = {
    title: 'Locks',
    subtitle: 'By default, locks with waiters are first. Waits count from when they were first observed.',
    search: 'locks, clients and purposes',
    render(answer, query) {
        const { status, history } = answer;
        const things = FILTERS.get(query.get('only') ?? '') ?? 'locks';
        const hint = !query.get('only') && 'A lock is listed while it has a holder, a waiter or a value.';
        if (status.state === 'starting' && status.ageMillis === null) {
            // The first read decides whether there is a chart, and so where the links are.
            return empty(status, `No ${things}`, hint);
        }
        return [
            tiles(status, query),
            history && history.waiters.length > 0 && status.hasQueues
                && waiterChart(history, status.keepsObserving),
            scope(answer, query),
            answer.grouped ? listing(answer, things, hint, groupTable) : listing(answer, things, hint, lockTable),
        ];
    },
};

/**
 * Says which locks are listed and in which order, and offers to group them.
 *
 * @param {Answer} answer
 * @param {URLSearchParams} query
 */
function scope({ status, grouped, orderKnown, heldBy, awaitedBy }, query) {
    const reset = { sort: '', offset: '' };
    /** @type {(label: string, value: string | null | undefined, all: string, to: Record<string, string>) => Child} */
    const limit = (label, value, all, to) => !!value && row(note(label), h('code', {}, userText(value)),
        h('a', { href: hrefWith({ ...reset, ...to }) }, all));
    const isByWait = status.counts.contended > 1 && ['', '-wait'].includes(query.get('sort') ?? '');
    return h('div.scope', { 'data-key': 'scope' },
        row(limit('Names that begin with', query.get('prefix'), 'All prefixes', { prefix: '', group: '1' }),
            limit('Held by', heldBy, 'All clients', { heldBy: '', q: '' }),
            limit('Awaited by', awaitedBy, 'All clients', { awaitedBy: '', q: '' }),
            isByWait && h('span.note', { 'data-key': 'order' }, orderKnown ? 'The longest wait is first.'
                : 'It is not known which wait is the longest: those with ≥ began before they were observed.')),
        h('a', { 'href': hrefWith({ ...reset, group: grouped ? '' : '1' }), 'data-key': 'group' },
            grouped ? 'List each lock' : 'Group by prefix'));
}

/**
 * @param {Status} status
 * @param {URLSearchParams} query
 */
function tiles({ state, counts, scan, ageMillis, hasQueues }, query) {
    const unknown = () => (state !== 'unavailable' && hasQueues ? h('small', {}, 'Checking') : '–');
    /** @type {(label: string, value: number | null, tone: string, link: {href: string}) => Element} */
    const tile = (label, value, tone, link) => h(`a.tile.${value ? tone : 'neutral'}`, link,
        h('span', {}, label), ' ',
        h('strong', {}, ageMillis === null ? '–' : value === null ? unknown()
            : [number(value), !scan.complete && h('small', {}, ' so far')]));
    /** @param {number | null} value */
    const ofQueues = value => (hasQueues ? value : null);
    /** @param {string} only */
    const filter = only => ({
        'href': href('locks', { ...Object.fromEntries(query), only, offset: '' }),
        'aria-current': (query.get('only') ?? '') === only && 'true',
    });
    return h('nav.tiles', { 'aria-label': 'Summary and filters', 'data-key': 'tiles' },
        tile('All locks', counts.locks, 'neutral', filter('')),
        tile('Contended', ofQueues(counts.contended), 'warn', filter('contended')),
        tile('Dead holders', counts.deadHolders, 'bad', filter('dead')),
        tile('Waiters', ofQueues(counts.waiters), 'warn', { href: href('blocking') }),
        tile('Cycles', ofQueues(counts.cycles), 'bad', { href: href('blocking') }),
        tile('Failing jobs', counts.failedJobs, 'bad', { href: href('jobs') }));
}

/** @param {Lock[]} items */
function lockTable(items) {
    return table('Locks', items, lock => lock.name, [
        ['Lock', lock => row(lockLink(lock.name), lockBadges(lock)), undefined, 'name'],
        ['Holder', holders, undefined, 'holder'],
        ['Held for', ({ holders: [first] }) => first && elapsed(first.heldMillis, first.heldAtLeast), 'short', '-held'],
        ['Queue', queue, 'short', '-queue'],
        longestWait(items),
    ]);
}

/** @param {Group[]} items */
function groupTable(items) {
    return table('Prefixes', items, group => group.name, [
        ['Prefix', group => row(group.isPrefix ? prefixLink(group.name) : lockLink(group.name),
            group.inCycle && cycleBadge(), group.leaderless && leaderlessBadge(),
            group.deadHolders > 0 && badge(`${number(group.deadHolders)} dead`, 'bad')), undefined, 'name'],
        ['Locks', group => number(group.lockCount), 'short', '-locks'],
        ['Waiters', queue, 'medium', '-queue'],
        longestWait(items),
    ]);
}

/** @param {string} prefix */
function prefixLink(prefix) {
    return h('a.lock', { href: hrefWith({ prefix, group: '', sort: '', offset: '' }) }, userText(prefix), '*');
}

/**
 * @param {(Lock | Group)[]} items
 * @returns {import('./table.js').Column<Lock | Group>}
 */
function longestWait(items) {
    const longest = Math.max(1, ...items.map(item => item.longestWaitMillis ?? 0));
    return ['Longest wait', ({ longestWaitMillis: millis, waitAtLeast }) => (
        millis !== null && h('span.wait', {}, elapsed(millis, waitAtLeast), bar(millis / longest))), 'medium', '-wait'];
}

/** @param {Lock} lock */
function holders({ holders: shown, holderCount, kind }) {
    const holder = shown.find(each => each.liveness === 'dead') ?? shown[0];
    if (!holder) {
        return h('span.muted', {}, 'nobody');
    }
    return row(markedClient(holder), more(holderCount, 1), holdBadges(holder),
        holder.mode === 'shared' && holder.permits === 0 && note(mode(holder)),
        holderCount === 1 && kind !== 'shard' && purpose(holder));
}

/** @param {Lock | Group} item */
function queue({ waiterCount, longestWaitMillis }) {
    const dots = Array.from({ length: Math.min(waiterCount, QUEUE_DOTS) }, () => h('i'));
    return waiterCount > 0 && row(number(waiterCount),
        h(`span.dots.${longestWaitMillis === null ? 'neutral' : 'warn'}`, { 'aria-hidden': 'true' }, dots));
}
