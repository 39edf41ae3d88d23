// One lock: its holders, its queue, its value, the runs of its job, and what has been observed of it.

import { h } from './dom.js';
import { placeholder } from './listing.js';
import {
    badge, card, clientLink, elapsed, holdBadges, liveness, lockBadges, mode, more, note, purpose, row,
} from './parts.js';
import { table } from './table.js';
import { ago, count, userText } from './text.js';
import { electionFacts } from './view-elections.js';
import { jobState, runCard } from './view-jobs.js';
import { eventTable } from './view-timeline.js';

/** @import { Election, Job, Lock, LockEvent, Status, View } from './types.js' */
/**
 * @typedef {{status: Status, lock: Lock | null, mayBreak: boolean, job: Job | null, election?: Election | null,
 *     events: LockEvent[]}} Answer
 */

/** Matches the value with which `--once-per` and `runOncePer` remember a success. */
const SUCCESS_RECORD = /^locker run succeeded, started (\d+ ms before this|at \S+)$/;

/** @type {View<Answer>} */
export const lock = {
    title: 'Lock',
    subtitle: '',
    section: ({ job }) => (job ? 'jobs' : 'locks'),
    render({ status, lock: shown, mayBreak, job, election, events }, _query, sinceMillis) {
        if (!shown) {
            return placeholder('This lock has not been read yet.');
        }
        const { value } = shown;
        const isSuccess = value && SUCCESS_RECORD.test(value.text);
        return [
            summary(shown, job, mayBreak || status.viewer.breaking === 'login', shown.readAgoMillis + sinceMillis),
            election && card('election', 'Election', electionFacts(election)),
            shown.holderCount > 0 && holders(shown),
            shown.waiterCount > 0 && queue(shown),
            isSuccess && !job && card('success', 'Last success', h('p.value', {}, `Ended ${ago(value.ageMillis)}`)),
            value && !isSuccess && card('value', ['Value ', note(`attached ${ago(value.ageMillis)}`)],
                h('p.value', {}, h('code', {}, userText(value.text)), value.truncated && note(' (shortened)'))),
            job && runCard(job),
            events.length > 0 && card('events', 'Observed', eventTable(events, false, sinceMillis)),
        ];
    },
};

/**
 * @param {Lock} shown
 * @param {Job | null} job its state replaces that of the lock, which is free between runs however they end
 * @param {boolean} offersBreak
 * @param {number} ageMillis the time since the lock was read
 */
function summary(shown, job, offersBreak, ageMillis) {
    const [first] = shown.holders;
    return h('div.summary', { 'data-key': 'summary' },
        row(job ? jobState(job) : first ? badge('held', 'info') : badge('free', 'good'),
            shown.waiterCount > 0 && badge(count(shown.waiterCount, 'waiter'), 'warn'),
            lockBadges(shown), note(`Read ${ageMillis < 2000 ? 'just now' : ago(ageMillis)}`)),
        first && offersBreak && h('button.risky', { 'data-action': 'break' }, 'Break…'));
}

/** @param {Lock} shown */
function holders(shown) {
    return card('holders', shown.holderCount === 1 ? 'Holder' : 'Holders',
        table('Holders', shown.holders, holder => `${holder.session} ${holder.token}`, [
            ['Client', holder => row(clientLink(holder), holdBadges(holder), purpose(holder))],
            ['Token', holder => h('code', {}, holder.token), 'medium'],
            ['Liveness', holder => liveness(holder.liveness), 'short'],
            ['Mode', mode, 'short'],
            ['Held for', holder => elapsed(holder.heldMillis, holder.heldAtLeast), 'short'],
        ]),
        more(shown.holderCount, shown.holders.length));
}

/** @param {Lock} shown */
function queue(shown) {
    return card('queue', 'Queue',
        table('Queue', shown.waiters, waiter => waiter.session, [
            ['Client', waiter => row(h('span.step', {}, waiter.position), clientLink(waiter), purpose(waiter))],
            ['Liveness', waiter => liveness(waiter.liveness), 'short'],
            ['Mode', mode, 'short'],
            ['Waiting for', waiter => elapsed(waiter.waitMillis, waiter.waitAtLeast), 'short'],
        ]),
        more(shown.waiterCount, shown.waiters.length));
}
