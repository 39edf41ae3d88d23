// Who blocks whom: the cycles, and then each blocking client with those that wait for it.

import { cycleDiagram } from './cycle-diagram.js';
import { h } from './dom.js';
import { empty } from './listing.js';
import { card, clientLink, cycleBadge, elapsed, lockLink, more, note, row } from './parts.js';
import { count, number, userText } from './text.js';

/** @import { Cycle, Edge, SelfWait, Status, View } from './types.js' */

/** @type {View<{status: Status, total: number, edges: Edge[], cycles: Cycle[], selfWaits: SelfWait[]}>} */
export const blocking = {
    title: 'Who blocks whom',
    subtitle: 'Candidates of elections and members of shard groups wait by design, and are left out.',
    render: ({ status, total, edges, cycles, selfWaits }) => [
        total === 0 && empty(status, 'No client is seen waiting', null),
        ...cycles.map(cycleCard),
        ...selfWaits.map(selfWaitCard),
        h('div.cards', { 'data-key': 'blockers' }, byBlocker(edges).map(blockerCard)),
        total > edges.length && h('p.muted', {}, `Shown are ${number(edges.length)} of ${number(total)} waits.`),
        h('p.note', { 'data-key': 'unseen' }, h('strong', {}, 'Waiters that cannot be seen: '),
            'clients that poll or retry instead of queuing, holders that wait for an upgrade, threads behind another '
            + 'thread of their process, and a client\'s waiters for a semaphore beyond its first 256. '
            + 'A cycle through one of them is missed. Other cycles must last 5 s to be shown.'),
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

/** @param {SelfWait} wait */
function selfWaitCard({ client, locks, lockCount }) {
    return h('section.card.unclear', { 'data-key': `self ${client}` },
        h('h2', {}, 'Contention or deadlock'),
        h('p', {}, row(h('strong', {}, userText(client)), 'waits for locks that are held under the same name:',
            locks.map(lockLink), more(lockCount, locks.length))),
        h('p.muted', {}, 'The backend does not show which thread or client of this name holds which lock. '
            + 'If they are different clients, give each its own holder name.'));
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
        groups.set(edge.to.client, [...(groups.get(edge.to.client) ?? []), edge]);
    }
    return [...groups.values()];
}

/** @param {[Edge, ...Edge[]]} edges the waits for one client */
function blockerCard(edges) {
    const blocker = edges[0].to;
    const blocked = new Set(edges.map(edge => edge.from.client)).size;
    return card(blocker.client,
        row(clientLink(blocker), note(`blocks ${count(blocked, 'client')}`),
            edges.some(edge => edge.inCycle) && cycleBadge()),
        h('ul.branches', {}, edges.map(edge => h('li', { 'data-key': `${edge.from.session} ${edge.lock}` },
            row(clientLink(edge.from),
                edge.lock === null ? note('started it, and waits for its end')
                    : [note(edge.kind === 'holds' ? 'wants' : 'is behind it for'), lockLink(edge.lock)]),
            ' ', elapsed(edge.waitMillis, edge.waitAtLeast)))));
}
