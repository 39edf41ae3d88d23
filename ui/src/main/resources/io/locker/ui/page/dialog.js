// Runs a modal form of index.html.

import { byId, patch } from './dom.js';
import { userText } from './text.js';

/**
 * Shows the dialog until its action succeeds or the viewer cancels. A failure of the action is shown in the dialog.
 *
 * @param {string} name the prefix of the ids of the dialog, its form, its error and its cancel button
 * @param {() => Promise<void>} action
 * @returns {Promise<boolean>} whether the action succeeded
 */
export function runDialog(name, action) {
    const dialog = byId(`${name}-dialog`, HTMLDialogElement);
    const form = byId(`${name}-form`, HTMLFormElement);
    const error = byId(`${name}-error`, HTMLElement);
    let succeeded = false;
    let isBusy = false;

    form.onsubmit = async event => {
        event.preventDefault();
        if (isBusy) {
            return;
        }
        isBusy = true;
        form.ariaBusy = 'true';
        patch(error);
        try {
            await action();
            succeeded = true;
            dialog.close();
        } catch (failure) {
            patch(error, userText(failure instanceof Error ? failure.message : String(failure)));
        }
        isBusy = false;
        form.ariaBusy = 'false';
    };
    // A request that has been sent cannot be cancelled, and the viewer must see its outcome.
    byId(`${name}-cancel`, HTMLElement).onclick = () => isBusy || dialog.close();
    dialog.oncancel = () => !isBusy;

    patch(error);
    dialog.showModal();
    return new Promise(resolve => {
        dialog.onclose = () => {
            form.reset();
            resolve(succeeded);
        };
    });
}
