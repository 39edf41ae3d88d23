// What has changed between the reads of the backend.

import { h } from './dom.js';
import { listing } from './listing.js';
import { badge, lockLink, note, row } from './parts.js';
import { table } from './table.js';
import { ago, dateAndTime, timeOfDay, userText } from './text.js';

/** @import { Listing, LockEvent, View } from './types.js' */

/** @type {Record<string, string>} */
const TONES = {
    granted: 'good',
    queued: 'warn',
    died: 'bad',
    broken: 'bad',
    job: 'info',
    started: 'info',
    unavailable: 'bad',
    recovered: 'good',
};

/** @type {View<Listing<LockEvent>>} */
export const timeline = {
    title: 'Timeline',
    subtitle: 'What changed between two reads, while the backend was observed. Short holds are missed.',
    search: 'events',
    render: (answer, _query, sinceMillis) => (
        listing(answer, 'events', null, items => eventTable(items, true, sinceMillis))),
};

/**
 * @param {LockEvent[]} events
 * @param {boolean} namesLocks false if the events are all about one lock
 * @param {number} sinceMillis the time since the events arrived
 */
export function eventTable(events, namesLocks, sinceMillis) {
    return table('Events', events, event => `${event.observer ?? ''} ${event.id}`, [
        ['Time', event => row(h('time.elapsed', { title: dateAndTime(event.at) }, timeOfDay(event.at)),
            note(ago(event.agoMillis + sinceMillis))), 'medium'],
        ['Event', event => badge(event.label ?? event.kind, TONES[event.kind]), 'medium'],
        ['Subject', ({ lock, client, detail }) => (lock ?? detail) !== null && row(
            namesLocks && lock !== null && lockLink(lock),
            client !== null && userText(client),
            detail !== null && note(userText(detail)))],
        ['Token', ({ token }) => token !== null && h('code.muted', {}, token), 'medium'],
    ]);
}
