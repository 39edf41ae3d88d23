// The clients, with what they hold and what they wait for.

import { h } from './dom.js';
import { listing } from './listing.js';
import { cycleBadge, elapsed, liveness, lockLink, row } from './parts.js';
import { href } from './route.js';
import { table } from './table.js';
import { number, userText } from './text.js';

/** @import { Client, Listing, View } from './types.js' */

const MAX_NAMES = 6;

/** @type {View<Listing<Client>>} */
export const clients = {
    title: 'Clients',
    subtitle: 'One row for each name that clients give themselves. By default, waiting ones are first.',
    search: 'clients, sessions and locks',
    render: answer => listing(answer, 'clients', 'A client is listed while it holds a lock or waits for one.',
        items => table('Clients', items, client => `${client.liveness} ${client.client}`, [
            ['Client', client => [
                row(h('strong', {}, userText(client.client)), client.inCycle && cycleBadge()),
                h('code.session', {}, userText(client.session),
                    client.sessionCount > 1 && ` and ${number(client.sessionCount - 1)} more`),
            ], 'wide', 'name'],
            ['Liveness', client => liveness(client.liveness), 'short', '-liveness'],
            ['Holds', client => names(client, 'heldBy'), undefined, '-holds'],
            ['Waits for', client => names(client, 'awaitedBy'), undefined, '-waits'],
            ['Longest wait', client => elapsed(client.longestWaitMillis, client.waitAtLeast), 'short', '-wait'],
        ])),
};

/**
 * The link also has a search, which is all that is left of it if the leader does not know the filter.
 *
 * @param {Client} client
 * @param {'heldBy' | 'awaitedBy'} filter
 */
function names({ client, program = client, holds, holdCount, waitsFor, waitCount }, filter) {
    const shown = (filter === 'heldBy' ? holds : waitsFor).slice(0, MAX_NAMES);
    const total = filter === 'heldBy' ? holdCount : waitCount;
    return total > 0 && h('span.chips', {}, row(shown.map(lockLink), total > shown.length
        && h('a', { href: href('locks', { [filter]: program, q: client }) }, `all ${number(total)}`)));
}
