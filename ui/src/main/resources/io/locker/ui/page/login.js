// Gets the login token from the URL that `locker ui` prints, or from the viewer.

import { ApiError, get, setToken } from './api.js';
import { runDialog } from './dialog.js';
import { byId } from './dom.js';
import { href } from './route.js';

/** Moves a token from the URL into this tab's storage, so that it is not copied or bookmarked with the URL. */
export function takeTokenFromUrl() {
    const [, token] = /^#token=([!-~]+)$/.exec(location.hash) ?? [];
    if (token) {
        setToken(token);
        history.replaceState(null, '', href('locks'));
    }
}

/** Asks for a token until the server accepts one. Resolves to false if the viewer cancels. */
export function askToLogIn() {
    return runDialog('login', async () => {
        setToken(byId('login-token', HTMLInputElement).value.trim());
        await get('status').catch(error => {
            const isRefused = error instanceof ApiError && error.status === 401;
            throw isRefused ? new Error(`The server refused this token. ${error.message}`) : error;
        });
    });
}
