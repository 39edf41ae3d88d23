// Asks for a reason, and breaks the hold that was on screen when the viewer chose to.

import { ApiError, breakLock } from './api.js';
import { runDialog } from './dialog.js';
import { byId, h, patch } from './dom.js';
import { facts } from './parts.js';
import { count, userText } from './text.js';

const NOTICE_MILLIS = 8000;

let noticeTimer = 0;

/** @param {{name: string, token: string, client: string, holders: number}} hold */
export async function askToBreak({ name, token, client, holders }) {
    patch(byId('break-hold', HTMLElement),
        facts([
            ['Lock', h('code', {}, userText(name))],
            ['Holder', [userText(client), holders > 1 && ` and ${count(holders - 1, 'other')}`]],
            ['Token', h('code', {}, token)],
        ]),
        h('p', {}, holders > 1 ? 'All holders lose the lock' : 'The holder loses the lock',
            ', but may go on working until told. Only a guard refuses such late writes. ',
            'If this hold has ended meanwhile, nothing is broken.'));
    await runDialog('break', async () => {
        try {
            await breakLock({ name, token, reason: byId('break-reason', HTMLInputElement).value.trim() });
        } catch (error) {
            const isUnanswered = error instanceof ApiError && error.status === 0;
            throw isUnanswered ? new Error('No answer arrived, so the lock may be broken. Retrying is safe.') : error;
        }
        showNotice(name, token);
    });
}

/**
 * @param {string} name
 * @param {string} token
 */
function showNotice(name, token) {
    const notice = byId('notice', HTMLElement);
    patch(notice, h('p', {}, 'Broke ', h('code', {}, userText(name)), `, held with token ${token}.`));
    clearTimeout(noticeTimer);
    noticeTimer = setTimeout(() => patch(notice), NOTICE_MILLIS);
}
