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
    search: 'clients and sessions',
    render: answer => listing(answer, 'clients', 'A client is listed while it holds a lock or waits for one.',
        items => table('Clients', items, client => `${client.liveness} ${client.client}`, [
            ['Client', client => [
                row(h('strong', {}, userText(client.client)), client.inCycle && cycleBadge()),
                h('code.session', {}, userText(client.session),
                    client.sessionCount > 1 && ` and ${number(client.sessionCount - 1)} more`),
            ], 'wide', 'name'],
            ['Liveness', client => liveness(client.liveness), 'short', '-liveness'],
            ['Holds', client => names(client, client.holds, client.holdCount), undefined, '-holds'],
            ['Waits for', client => names(client, client.waitsFor, client.waitCount), undefined, '-waits'],
            ['Longest wait', client => elapsed(client.longestWaitMillis, client.waitAtLeast), 'short', '-wait'],
        ])),
};

/**
 * @param {Client} client
 * @param {string[]} locks
 * @param {number} total
 */
function names(client, locks, total) {
    const shown = locks.slice(0, MAX_NAMES);
    return total > 0 && h('span.chips', {}, row(shown.map(lockLink), total > shown.length
        && h('a', { href: href('locks', { q: client.client }) }, `all ${number(total)}`)));
}
