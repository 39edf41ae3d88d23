// The nodes of the lock server.

import { h } from './dom.js';
import { placeholder } from './listing.js';
import { badge, note, row } from './parts.js';
import { table } from './table.js';
import { ago, number, userText } from './text.js';

/** @import { ClusterNode, View } from './types.js' */

/** @type {View<{known: boolean, ageMillis: number | null, error: string | null, items: ClusterNode[]}>} */
export const nodes = {
    title: 'Nodes',
    subtitle: 'The lock server. Lag is the number of log entries that a node is behind the leader.',
    render({ known, ageMillis, error, items }, _query, sinceMillis) {
        if (items.length === 0) {
            return known ? placeholder('The nodes cannot be shown.', userText(error ?? ''))
                : placeholder('Asking the nodes…');
        }
        return [
            table('Nodes', items, node => node.name, [
                ['Node', node => row(h('strong', {}, userText(node.name)), node.detail && note(userText(node.detail)))],
                ['Role', node => userText(node.role), 'short'],
                ['Health', health, 'short'],
                ['Lag', node => figure(node.lag), 'short'],
                ['Term', node => figure(node.term), 'short'],
                ['Sessions', node => figure(node.sessions), 'short'],
                ['Locks', node => figure(node.locks), 'short'],
            ]),
            ageMillis !== null && h('p.muted', {}, `Read ${ago(ageMillis + sinceMillis)}.`),
        ];
    },
};

/** @param {ClusterNode} node */
function health({ healthy }) {
    if (healthy === null) {
        return badge('unknown');
    }
    return healthy ? badge('healthy', 'good') : badge('unhealthy', 'bad');
}

/** @param {number | null} value */
function figure(value) {
    return value === null ? h('span.muted', {}, 'unknown') : number(value);
}
