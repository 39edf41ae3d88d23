// All locks, with the longest wait first, below the numbers that say whether anything is wrong.

import { h } from './dom.js';
import { listing } from './listing.js';
import {
    bar, elapsed, holdBadges, lockBadges, lockLink, markedClient, mode, more, note, purpose, row,
} from './parts.js';
import { href } from './route.js';
import { table } from './table.js';
import { number } from './text.js';

/** @import { Listing, Lock, Status, View } from './types.js' */

const FILTERS = new Map([['contended', 'contended locks'], ['dead', 'locks with dead holders']]);
const QUEUE_DOTS = 8;

/** @type {View<Listing<Lock>>} */
export const locks = {
    title: 'Locks',
    subtitle: 'Longest wait first. Waits count from when they were first observed.',
    search: 'locks, clients and purposes',
    render: (answer, query) => [
        tiles(answer.status, query),
        listing(answer, FILTERS.get(query.get('only') ?? '') ?? 'locks',
            !query.get('only') && 'A lock is listed while it has a holder, a waiter or a value.', lockTable),
    ],
};

/**
 * @param {Status} status
 * @param {URLSearchParams} query
 */
function tiles({ counts, scan, ageMillis }, query) {
    /** @type {(label: string, value: number, tone: string, link: {href: string}) => Element} */
    const tile = (label, value, tone, link) => h(`a.tile.${value > 0 ? tone : 'neutral'}`, link,
        h('span', {}, label), ' ',
        h('strong', {}, ageMillis === null ? '–' : [number(value), !scan.complete && h('small', {}, ' so far')]));
    /** @param {string} only */
    const filter = only => ({
        'href': href('locks', { only, q: query.get('q') ?? '' }),
        'aria-current': (query.get('only') ?? '') === only && 'true',
    });
    return h('nav.tiles', { 'aria-label': 'Summary and filters', 'data-key': 'tiles' },
        tile('All locks', counts.locks, 'neutral', filter('')),
        tile('Contended', counts.contended, 'warn', filter('contended')),
        tile('Dead holders', counts.deadHolders, 'bad', filter('dead')),
        tile('Waiters', counts.waiters, 'warn', { href: href('blocking') }),
        tile('Cycles', counts.cycles, 'bad', { href: href('blocking') }),
        tile('Failed jobs', counts.failedJobs, 'bad', { href: href('jobs') }));
}

/** @param {Lock[]} items */
function lockTable(items) {
    const longest = Math.max(1, ...items.map(lock => lock.longestWaitMillis ?? 0));
    return table('Locks', items, lock => lock.name, [
        ['Lock', lock => row(lockLink(lock.name), lockBadges(lock))],
        ['Holder', holders],
        ['Held for', ({ holders: [first] }) => first && elapsed(first.heldMillis, first.heldAtLeast), 'short'],
        ['Queue', queue, 'short'],
        ['Longest wait', ({ longestWaitMillis: millis, waitAtLeast }) => (
            millis !== null && h('span.wait', {}, elapsed(millis, waitAtLeast), bar(millis / longest))), 'medium'],
    ]);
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

/** @param {Lock} lock */
function queue({ waiterCount, longestWaitMillis }) {
    const dots = Array.from({ length: Math.min(waiterCount, QUEUE_DOTS) }, () => h('i'));
    return waiterCount > 0 && row(number(waiterCount),
        h(`span.dots.${longestWaitMillis === null ? 'neutral' : 'warn'}`, { 'aria-hidden': 'true' }, dots));
}
