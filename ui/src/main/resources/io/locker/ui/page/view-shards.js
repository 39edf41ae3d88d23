// The shard groups, and which member owns which shards.

import { h } from './dom.js';
import { listing } from './listing.js';
import { bar, card, markedClient, more, note, row } from './parts.js';
import { table } from './table.js';
import { count, number, userText } from './text.js';

/** @import { Listing, ShardGroup, View } from './types.js' */

/** @type {View<Listing<ShardGroup>>} */
export const shards = {
    title: 'Shards',
    subtitle: 'Who owns which shard. The backend does not know shards that have no owner.',
    search: 'groups, members and shards',
    render: answer => listing(answer, 'shard groups', 'A group is listed while it has a member.',
        items => items.map(groupCard)),
};

/** @param {ShardGroup} group */
function groupCard({ name, ownedCount, members }) {
    return card(name,
        row(h('code', {}, userText(name)), note(`${count(ownedCount, 'shard')}, ${count(members.length, 'member')}`)),
        table('Members', members, member => `${member.session} ${member.member}`, [
            ['Member', member => row(h('strong', {}, userText(member.member)), markedClient(member)), 'wide'],
            ['Share', member => h('span.wait.info', {},
                h('span', {}, number(member.shardCount)), bar(member.shardCount / Math.max(1, ownedCount))), 'medium'],
            ['Shards', member => h('span.chips', {}, row(member.shards.map(shard => h('code', {}, userText(shard))),
                more(member.shardCount, member.shards.length)))],
        ]));
}
