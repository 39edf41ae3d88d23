// Remembers what the nodes of the lock server have answered. Only the leader reads the locks, so the node that answers
// during an outage or after an election knows neither the last locks nor the timeline.

import { ApiError, get } from './api.js';
import { PAGE_SIZE } from './listing.js';

/** @import { LockEvent, Status } from './types.js' */
/** @typedef {{status: Status, total?: number, offset?: number, items?: unknown[], events?: LockEvent[]}} Answer */
/** @typedef {{answer: Answer, at: number}} Known an answer, and when it arrived */

/** The views whose first pages are read in turn, so that they can be opened during an outage. */
const LISTS = ['locks', 'blocking', 'clients', 'elections', 'shards', 'jobs'];
const MAX_ANSWERS = 50;
const MAX_EVENTS = 1000;
/** The longest page that the server sends. */
const MAX_ITEMS = 500;

/** @type {Map<string, Known>} by route and query, the oldest first */
const answers = new Map();
/** @type {Map<string, LockEvent & {happenedAt: number}>} by node and id */
const events = new Map();
/** @type {Known | null} the last answer that had locks */
let newest = null;
/** @type {string | null} whose rights the memory reflects */
let user = null;
/** The newest event up to which the timeline of a node has been read. */
let cursor = { observer: '', id: 0 };
let turn = 0;
let isReading = false;

/**
 * Returns the best that is known for a view: the given answer, or an earlier one if the node that gave it knows less.
 * The result has no answer if the view was not read in time.
 *
 * @param {string} route
 * @param {URLSearchParams} query
 * @param {Answer} answer
 * @returns {{status: Status, answer: Answer | null, at: number}}
 */
export function bestKnown(route, query, answer) {
    const fresh = { answer, at: performance.now() };
    if (!answer.status.observer) {
        return { ...fresh, status: answer.status };
    }
    remember(route, query, fresh);
    readAhead();
    const last = newest && knowsLess(answer.status, newest) ? newest : null;
    // The nodes and the timeline do not depend on a read of the locks.
    const needsLocks = last !== null && route !== 'nodes' && route !== 'timeline';
    const shown = needsLocks ? answers.get(`${route}?${query}`) : fresh;
    const status = last ? withLocksOf(needsLocks ? shown ?? last : last, answer.status) : answer.status;
    return shown ? { status, answer: withAllEvents(route, query, { ...shown.answer, status }, shown.at), at: shown.at }
        : { status, answer: null, at: fresh.at };
}

/**
 * @param {Status} status
 * @param {Known} known
 */
function knowsLess({ observer, state, ageMillis }, known) {
    return observer !== known.answer.status.observer && state !== 'live' && (ageMillis ?? Infinity) > ageOf(known);
}

/** @param {Known} known */
function ageOf({ answer, at }) {
    return (answer.status.ageMillis ?? 0) + performance.now() - at;
}

/**
 * @param {Known} known
 * @param {Status} status
 * @returns {Status}
 */
function withLocksOf(known, status) {
    const { counts, scan } = known.answer.status;
    return { ...status, counts, scan, ageMillis: ageOf(known) };
}

/**
 * @param {string} route
 * @param {URLSearchParams} query
 * @param {Known} known
 */
function remember(route, query, known) {
    const { status } = known.answer;
    if (status.viewer.user !== user) {
        answers.clear();
        events.clear();
        newest = null;
        cursor = { observer: '', id: 0 };
        user = status.viewer.user;
    }
    rememberEvents(eventsIn(route, known.answer), status.observer ?? '', known.at);
    if (status.ageMillis === null || (newest && knowsLess(status, newest))) {
        return;
    }
    newest = known;
    if (route !== 'timeline') {
        const key = `${route}?${query}`;
        answers.delete(key);
        answers.set(key, known);
        [...answers.keys()].slice(0, -MAX_ANSWERS).forEach(oldest => answers.delete(oldest));
    }
}

/**
 * @param {string} route
 * @param {Answer} answer
 */
function eventsIn(route, answer) {
    return /** @type {LockEvent[] | undefined} */ (route === 'timeline' ? answer.items : answer.events) ?? [];
}

/**
 * @param {LockEvent[]} arrived
 * @param {string} observer
 * @param {number} at
 */
function rememberEvents(arrived, observer, at) {
    for (const event of arrived) {
        events.set(`${observer} ${event.id}`, { ...event, observer, happenedAt: at - event.agoMillis });
    }
    if (events.size > MAX_EVENTS) {
        newestFirst().slice(MAX_EVENTS).forEach(event => events.delete(`${event.observer} ${event.id}`));
    }
}

function newestFirst() {
    return [...events.values()].sort((one, other) => other.at - one.at || other.id - one.id);
}

/**
 * Adds the events that other nodes have observed.
 *
 * @param {string} route
 * @param {URLSearchParams} query
 * @param {Answer} answer
 * @param {number} at when the answer arrived
 * @returns {Answer}
 */
function withAllEvents(route, query, answer, at) {
    if (!['timeline', 'lock'].includes(route)
        || [...events.values()].every(event => event.observer === answer.status.observer)) {
        return answer;
    }
    const all = newestFirst().map(event => ({ ...event, agoMillis: at - event.happenedAt }));
    if (route === 'lock') {
        return { ...answer, events: all.filter(event => event.lock === query.get('name')).slice(0, PAGE_SIZE) };
    }
    const found = all.filter(event => matches(event, query.get('q')?.trim() ?? ''));
    const offset = answer.offset ?? 0;
    return { ...answer, total: found.length, items: found.slice(offset, offset + PAGE_SIZE) };
}

/**
 * Searches as the server does.
 *
 * @param {LockEvent} event
 * @param {string} text
 */
function matches({ label, detail, lock, client, token }, text) {
    return token === text || [label, detail, lock, client].some(
        words => words?.toLowerCase().includes(text.toLowerCase()));
}

/** Reads the new events and one list, whichever view is open. A failure shows in the requests of that view. */
async function readAhead() {
    if (isReading) {
        return;
    }
    isReading = true;
    try {
        await readEvents();
        await read(LISTS[turn++ % LISTS.length] ?? 'locks', new URLSearchParams());
    } catch (error) {
        if (!(error instanceof ApiError)) {
            throw error;
        }
    } finally {
        isReading = false;
    }
}

/** The numbers of events are a node's own, so the timeline of another node is read from its start. */
async function readEvents() {
    const { observer: asked, id: after } = cursor;
    const answer = await read('timeline', new URLSearchParams({ after: `${after}`, limit: `${MAX_ITEMS}` }));
    const observer = answer.status.observer ?? '';
    const isComplete = observer === asked || after === 0;
    cursor = { observer, id: isComplete ? eventsIn('timeline', answer)[0]?.id ?? after : 0 };
}

/**
 * @param {string} route
 * @param {URLSearchParams} query
 */
async function read(route, query) {
    const answer = await get(route, query);
    remember(route, query, { answer, at: performance.now() });
    return answer;
}
