// The jobs that `locker run` and Java programs have recorded, and their runs.

import { h } from './dom.js';
import { listing } from './listing.js';
import { badge, card, facts, lockLink, note, row } from './parts.js';
import { table } from './table.js';
import { ago, dateAndTime, runTime, userText, withLocalTimes } from './text.js';

/** @import { Job, Listing, Run, View } from './types.js' */

/** @type {View<Listing<Job>>} */
export const jobs = {
    title: 'Jobs',
    subtitle: 'By default, jobs that need attention are first. Open a job to see its runs.',
    search: 'jobs, states and clients',
    render: answer => listing(answer, 'jobs',
        [h('code', {}, 'locker run --once-per'), ' and Java jobs record their runs here.'],
        items => table('Jobs', items, job => job.name, [
            ['Job', job => lockLink(job.name), undefined, 'name'],
            ['State', jobState, undefined, 'state'],
            ['Last run', lastRun, 'time', 'run'],
            ['Last success', lastSuccess, 'time', 'success'],
            ['Next run', nextRun, 'time'],
            ['Durations', job => job.runs.length > 0 && history(job.runs), 'bars'],
        ])),
};

/**
 * Shows the state of a job and the reason for it. A job that has failed may be running again.
 *
 * @param {Job} job
 */
export function jobState(job) {
    const { state } = job;
    const tone = job.failed ? 'bad' : state === 'running' ? 'info' : state === 'unknown' ? 'neutral' : 'good';
    return row(badge(state === 'unknown' ? 'not run yet' : state, tone),
        job.running && state !== 'running' && badge('running', 'info'),
        job.paused ? badge('paused', 'warn') : null, job.detail ? note(userText(withLocalTimes(job.detail))) : null);
}

/** @param {Job} job */
function lastSuccess({ sinceSuccessMillis: millis }) {
    return millis === null ? 'none recorded' : ago(millis);
}

/** @param {Job} job */
function nextRun({ nextRunAt, paused }) {
    return typeof nextRunAt === 'number' && row(dateAndTime(nextRunAt), paused && note('if resumed'));
}

/** @param {Job} job */
export function runCard(job) {
    const next = nextRun(job);
    return card('runs', 'Runs', facts([next !== false && ['Next run', next], ['Last success', lastSuccess(job)]]),
        job.runs.length > 0 && runTable(job.runs));
}

/** @param {Job} job the end of a run that died is unknown, and the state of a failed one names its client */
function lastRun({ runs: [last] }) {
    return last && row(`${last.ending === 'died' ? 'started ' : ''}${ago(last.sinceEndMillis)}`,
        last.exitCode === 0 && note(userText(last.client)));
}

/** @param {Run} run */
function took(run) {
    return run.ending === 'died' ? 'unknown' : runTime(run.durationMillis);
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
            'title': `${dateAndTime(run.at)}: ${run.result}, duration ${took(run)}`,
        })));
}

/** @param {Run[]} runs */
function runTable(runs) {
    return table('Runs', runs, run => run.token, [
        ['Started', run => row(dateAndTime(run.at), run.ending !== 'died'
            && note(`ended ${ago(run.sinceEndMillis)}`))],
        ['Client', run => userText(run.client), 'medium'],
        ['Token', run => h('code', {}, run.token), 'medium'],
        ['Result', run => badge(run.result, run.exitCode === 0 ? 'good' : 'bad'), 'wide'],
        ['Duration', took, 'short'],
    ]);
}
