// Who blocks whom: the cycles, and then each blocking client with those that wait for it.

import { cycleDiagram } from './cycle-diagram.js';
import { h } from './dom.js';
import { empty } from './listing.js';
import { card, clientLink, cycleBadge, elapsed, lockLink, more, note, row } from './parts.js';
import { count, number, userText } from './text.js';

/** @import { Blocker, Cycle, Edge, SelfWait, Status, View } from './types.js' */
/**
 * @typedef {{status: Status, total: number, edges: Edge[], blockers?: Blocker[], blockerCount?: number,
 *     cycles: Cycle[], selfWaits: SelfWait[]}} Answer
 */

/** @type {View<Answer>} */
export const blocking = {
    title: 'Who blocks whom',
    subtitle: 'Candidates of elections and members of shard groups wait by design, and are left out.',
    render: answer => [
        answer.total === 0 && empty(answer.status, 'No client is seen waiting', null),
        ...answer.cycles.map(cycleCard),
        ...answer.selfWaits.map(selfWaitCard),
        omissions(answer),
        h('div.cards', { 'data-key': 'blockers' }, (answer.blockers ?? byBlocker(answer.edges)).map(blockerCard)),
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

/** @param {Answer} answer */
function omissions({ total, edges, blockers, blockerCount = 0 }) {
    const text = blockers
        ? blockerCount > blockers.length && `Shown are the ${number(blockers.length)} clients that block the most `
            + `waits or are in a cycle. Not shown: ${count(blockerCount - blockers.length, 'blocker')}.`
        : total > edges.length && `Shown are ${number(edges.length)} of ${number(total)} waits.`;
    return text && h('p.muted', { 'data-key': 'omitted' }, text);
}

/**
 * Derives the blockers from the edges, for a leader that sends only those.
 *
 * @param {Edge[]} edges
 * @returns {Blocker[]}
 */
function byBlocker(edges) {
    return [...new Map(edges.map(edge => [edge.to.client, edge.to])).values()].map(blocker => {
        const own = edges.filter(edge => edge.to.client === blocker.client);
        const clientCount = new Set(own.map(edge => edge.from.client)).size;
        return { ...blocker, clientCount, waitCount: own.length, inCycle: own.some(edge => edge.inCycle), edges: own };
    });
}

/** @param {Blocker} blocker */
function blockerCard(blocker) {
    const { client, clientCount, waitCount, inCycle, edges } = blocker;
    const waits = waitCount > clientCount ? ` in ${count(waitCount, 'wait')}` : '';
    return card(client,
        row(clientLink(blocker), note(`blocks ${count(clientCount, 'client')}${waits}`), inCycle && cycleBadge()),
        h('ul.branches', {}, edges.map(edge => h('li', { 'data-key': `${edge.from.session} ${edge.lock}` },
            row(clientLink(edge.from),
                edge.lock === null ? note('started it, and waits for its end')
                    : [note(edge.kind === 'holds' ? 'wants' : 'is behind it for'), lockLink(edge.lock)]),
            ' ', elapsed(edge.waitMillis, edge.waitAtLeast)))),
        more(waitCount, edges.length));
}
