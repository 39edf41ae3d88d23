// The jobs that `locker run` has recorded, and their runs.

import { h } from './dom.js';
import { listing } from './listing.js';
import { badge, lockLink, note, row } from './parts.js';
import { table } from './table.js';
import { ago, dateAndTime, runTime, userText } from './text.js';

/** @import { Job, Listing, Run, View } from './types.js' */

/** @type {View<Listing<Job>>} */
export const jobs = {
    title: 'Jobs',
    subtitle: 'Failed jobs first. Open a job to see its runs.',
    search: 'jobs',
    render: answer => listing(answer, 'jobs', [h('code', {}, 'locker run --once-per'), ' records its runs here.'],
        items => table('Jobs', items, job => job.name, [
            ['Job', job => row(lockLink(job.name), job.running && badge('running', 'info'))],
            ['Result', ({ runs: [last] }) => last && result(last), 'medium'],
            ['Last run', ({ runs: [last] }) => last && row(ago(last.sinceEndMillis), note(userText(last.client)))],
            ['Last success', ({ sinceSuccessMillis: millis }) => (millis === null ? 'none recorded' : ago(millis)),
                'medium'],
            ['Durations', job => history(job.runs), 'medium'],
        ])),
};

/** @param {Run} run */
function result({ exitCode }) {
    return exitCode === 0 ? badge('succeeded', 'good') : badge(`failed, exit code ${exitCode}`, 'bad');
}

/**
 * Shows one column for each run, the oldest on the left. Its height is the duration.
 *
 * @param {Run[]} runs
 */
function history(runs) {
    const longest = Math.max(1, ...runs.map(run => run.durationMillis));
    const failed = runs.filter(run => run.exitCode !== 0).length;
    return h('span.runs', { 'role': 'img', 'aria-label': `${failed} of the last ${runs.length} runs failed` },
        [...runs].reverse().map(run => h(`i.${run.exitCode === 0 ? 'good' : 'bad'}`, {
            'data-height': Math.ceil((4 * run.durationMillis) / longest),
            'title': `${dateAndTime(run.at)}: ${runTime(run.durationMillis)}, exit code ${run.exitCode}`,
        })));
}

/** @param {Run[]} runs */
export function runTable(runs) {
    return table('Runs', runs, run => run.token, [
        ['Started', run => row(dateAndTime(run.at), note(`ended ${ago(run.sinceEndMillis)}`))],
        ['Client', run => userText(run.client), 'medium'],
        ['Token', run => h('code', {}, run.token), 'medium'],
        ['Result', result, 'medium'],
        ['Duration', run => runTime(run.durationMillis), 'short'],
    ]);
}
