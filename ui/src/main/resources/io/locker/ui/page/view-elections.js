// The elections, each with its leader and its other candidates.

import { h } from './dom.js';
import { listing } from './listing.js';
import { badge, elapsed, facts, lockLink, markedClient, more, row } from './parts.js';
import { userText } from './text.js';

/** @import { Claimant, Election, Listing, View } from './types.js' */

/** @type {View<Listing<Election>>} */
export const elections = {
    title: 'Elections',
    subtitle: 'Who leads, and who is next in line.',
    search: 'elections and candidates',
    render: answer => listing(answer, 'elections', 'An election is listed while it has a candidate.',
        items => h('div.cards', {}, items.map(electionCard))),
};

/** @param {Election} election */
function electionCard(election) {
    const { name, leaderlessMillis } = election;
    const isLeaderless = leaderlessMillis !== null;
    const heading = h('h2', {}, row(lockLink(name), isLeaderless && badge('no leader', 'bad')));
    return h(isLeaderless ? 'section.card.leaderless' : 'section.card', { 'data-key': name }, heading,
        electionFacts(election));
}

/** @param {Election} election */
export function electionFacts(election) {
    const { leader, value, transferTo, candidates, candidateCount, leaderlessMillis } = election;
    const isLeaderless = leaderlessMillis !== null;
    return facts([
        ['Leader', leader ? candidate(leader) : badge('none', 'warn')],
        isLeaderless && ['Vacant for', elapsed(leaderlessMillis, election.leaderlessAtLeast)],
        leader && !isLeaderless && ['Leads for', elapsed(leader.heldMillis, leader.heldAtLeast)],
        leader && ['Token', h('code', {}, leader.token)],
        value !== null && ['Publishes', h('code', {}, userText(value))],
        transferTo !== null && ['Passes to', userText(transferTo)],
        ['Next in line', candidateCount === 0 ? h('span.muted', {}, 'nobody') : [
            ...candidates.map(waiter => h('div', {}, candidate(waiter))),
            more(candidateCount, candidates.length),
        ]],
    ]);
}

/** @param {Claimant} claimant */
function candidate(claimant) {
    return row(h('strong', {}, userText(claimant.purpose)), markedClient(claimant));
}
