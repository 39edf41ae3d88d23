// Asks for a reason, and ends the holds of a lock if they are those that the viewer has agreed to end.

import { ApiError, breakLock } from './api.js';
import { runDialog } from './dialog.js';
import { byId, h, patch } from './dom.js';
import { facts, more, note, row } from './parts.js';
import { count, number, userText } from './text.js';

/** @import { Lock, Status } from './types.js' */
/** @typedef {{lock: Lock, grants: string}} Target a lock, and the server's digest of its grants */

const NOTICE_MILLIS = 8000;
/** How long a new question cannot be confirmed. It outlasts any double click. */
const READING_MILLIS = 2000;
const ASK_AGAIN = 'The holders have changed, so nothing was broken. Check the list, and confirm again.';

const dialog = byId('break-dialog', HTMLDialogElement);
const cancel = byId('break-cancel', HTMLElement);
const submit = byId('break-submit', HTMLButtonElement);

/** @type {Target | null} */
let latest = null;
/** The identity of the holds that the viewer was asked about. */
let asked = '';
/** Whether the server has found other holds than those. The viewer is then asked about the next ones in the list. */
let isOutdated = false;
let noticeTimer = 0;
let readingTimer = 0;

/** @param {{status: Status, lock?: Lock | null, grants?: string | null}} answer about the lock that the page shows */
export function followLock({ lock, grants }) {
    latest = lock ? { lock, grants: grants ?? '' } : latest;
    if (latest && dialog.open) {
        showHolders(latest.lock);
        if (isOutdated && asked !== identity(latest)) {
            askAbout(latest);
            leaveTimeToRead();
        }
    }
}

/** Closes the dialog, because the page no longer follows its lock. */
export function cancelBreak() {
    cancel.click();
    latest = null;
}

export async function askToBreak() {
    if (!latest) {
        return;
    }
    askAbout(latest);
    showHolders(latest.lock);
    submit.disabled = false;
    await runDialog('break', async () => {
        const first = latest?.lock.holders[0];
        if (!latest || !first) {
            throw new Error('The lock is no longer held, so nothing was broken.');
        }
        const { lock, grants } = latest;
        const hasChanged = asked !== identity(latest);
        askAbout(latest);
        if (hasChanged) {
            throw askAgain();
        }
        const reason = byId('break-reason', HTMLInputElement).value.trim();
        await breakLock({ name: lock.name, token: first.token, grants, reason }).catch(error => {
            isOutdated = error instanceof ApiError && error.status === 409;
            throw error instanceof ApiError ? explain(error) : error;
        });
        showNotice(lock);
    });
}

/** @param {Target} target */
function askAbout(target) {
    asked = identity(target);
    isOutdated = false;
}

/** @param {Target} target */
function identity({ lock, grants }) {
    return grants || `${lock.holderCount} ${lock.holders.map(holder => holder.token).join()}`;
}

/** Moves the focus, so that a key that is still down does not confirm again. */
function askAgain() {
    cancel.focus();
    leaveTimeToRead();
    return new Error(ASK_AGAIN);
}

/** A click that was meant for the previous question must not answer this one. */
function leaveTimeToRead() {
    submit.disabled = true;
    clearTimeout(readingTimer);
    readingTimer = setTimeout(() => {
        submit.disabled = false;
    }, READING_MILLIS);
}

/** @param {ApiError} error */
function explain(error) {
    switch (error.status) {
        case 0:
            return new Error('No answer arrived, so the lock may be broken. Retrying is safe.');
        case 401:
            return new Error('The login was refused, so nothing was broken. Log in, and confirm again.');
        case 409:
            return askAgain();
        default:
            return error;
    }
}

/** @param {Lock} lock */
function showHolders({ name, holders, holderCount }) {
    const list = h('ul.holders', {}, holders.map(({ client, token }) => (
        h('li', { 'data-key': token }, row(userText(client), note('token ', h('code', {}, token)))))));
    patch(byId('break-hold', HTMLElement),
        facts([
            ['Lock', h('code', {}, userText(name))],
            [holderCount > 1 ? `${number(holderCount)} holders` : 'Holder',
                holderCount === 0 ? 'nobody' : [list, more(holderCount, holders.length)]],
        ]),
        h('p', {}, h('strong', {}, 'All holds of this lock end.'),
            ' A holder may go on working until it is told. Only a guard refuses such late writes.'));
}

/** @param {Lock} lock */
function showNotice({ name, holderCount }) {
    const notice = byId('notice', HTMLElement);
    patch(notice, h('p', {}, 'Broke ', h('code', {}, userText(name)), `, and ended ${count(holderCount, 'hold')}.`));
    clearTimeout(noticeTimer);
    noticeTimer = setTimeout(() => patch(notice), NOTICE_MILLIS);
}
