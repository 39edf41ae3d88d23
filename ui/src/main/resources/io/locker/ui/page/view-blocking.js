// Who blocks whom: the cycles, and then each blocking client with those that wait for it.

import { cycleDiagram } from './cycle-diagram.js';
import { h } from './dom.js';
import { empty } from './listing.js';
import { card, clientLink, cycleBadge, elapsed, lockLink, note, row } from './parts.js';
import { count, number } from './text.js';

/** @import { Cycle, Edge, Status, View } from './types.js' */

/** @type {View<{status: Status, total: number, edges: Edge[], cycles: Cycle[]}>} */
export const blocking = {
    title: 'Who blocks whom',
    subtitle: 'Candidates of elections and members of shard groups wait by design, and are left out.',
    render: ({ status, total, edges, cycles }) => [
        total === 0 && empty(status, 'No client is blocked', null),
        ...cycles.map(cycleCard),
        h('div.cards', { 'data-key': 'blockers' }, byBlocker(edges).map(blockerCard)),
        total > edges.length && h('p.muted', {}, `Shown are ${number(edges.length)} of ${number(total)} waits.`),
    ],
};

/** @param {Cycle} cycle */
function cycleCard(cycle) {
    const key = cycle.edges.map(edge => edge.from.session).sort().join(' ');
    return h('section.card.cycle', { 'data-key': key },
        h('h2', {}, cycle.verdict === 'likely' ? 'Likely deadlock' : 'Possible deadlock'),
        cycleDiagram(cycle),
        h('div', {},
            h('ol', {}, cycle.edges.map((edge, index) => h('li', {},
                h('span.step', { 'aria-hidden': 'true' }, index + 1), h('span', {}, sentence(edge))))),
            h('p.muted', {}, cycle.explanation)));
}

/** @param {Edge} edge */
function sentence({ kind, from, to, lock }) {
    if (lock === null) {
        return [clientLink(from), ' waits for its command, which started ', clientLink(to)];
    }
    return [clientLink(from), ' waits for ', lockLink(lock), kind === 'holds' ? ', held by ' : ', behind ',
        clientLink(to)];
}

/**
 * Groups the edges by the client that is waited for, in the order of the answer.
 *
 * @param {Edge[]} edges
 */
function byBlocker(edges) {
    /** @type {Map<string, [Edge, ...Edge[]]>} */
    const groups = new Map();
    for (const edge of edges) {
        groups.set(edge.to.session, [...(groups.get(edge.to.session) ?? []), edge]);
    }
    return [...groups.values()];
}

/** @param {[Edge, ...Edge[]]} edges the waits for one client */
function blockerCard(edges) {
    const blocker = edges[0].to;
    const blocked = new Set(edges.map(edge => edge.from.session)).size;
    return card(blocker.session,
        row(clientLink(blocker), note(`blocks ${count(blocked, 'client')}`),
            edges.some(edge => edge.inCycle) && cycleBadge()),
        h('ul.branches', {}, edges.map(edge => h('li', { 'data-key': `${edge.from.session} ${edge.lock}` },
            row(clientLink(edge.from),
                edge.lock === null ? note('started it, and waits for its end')
                    : [note(edge.kind === 'holds' ? 'wants' : 'is behind it for'), lockLink(edge.lock)]),
            ' ', elapsed(edge.waitMillis, edge.waitAtLeast)))));
}
