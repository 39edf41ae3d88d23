// Connects the URL, the server and the views.

import { ApiError, get, hasToken, setToken } from './api.js';
import { showBanners } from './banners.js';
import { askToBreak, cancelBreak, followLock } from './break-dialog.js';
import { isOutdated } from './connection.js';
import { byId, patch } from './dom.js';
import { showHeader } from './header.js';
import { placeholder } from './listing.js';
import { askToLogIn, takeTokenFromUrl } from './login.js';
import { bestKnown } from './memory.js';
import { poller } from './poller.js';
import { currentRoute, href, hrefWith } from './route.js';
import { userString, userText } from './text.js';
import { VIEWS } from './views.js';

/** @import { Connection } from './connection.js' */
/** @import { Status } from './types.js' */

const INTERVAL_MILLIS = 1000;
const STARTING_INTERVAL_MILLIS = 200;
/** Three missed updates, and the time that the third one may take. */
const LATE_MILLIS = 3.5 * INTERVAL_MILLIS;

const title = byId('title', HTMLElement);
const content = byId('content', HTMLElement);
const search = byId('search', HTMLInputElement);

/** @type {Status | null} */
let status = null;
let answeredAt = 0;
let lateTimer = 0;
/**
 * Shows the last answer for the current view, whose ages grow while no other answer arrives.
 *
 * @type {(() => void) | null}
 */
let showContent = null;
/** Identifies what the content shows: a view, and for one lock its name. */
let subject = '';
/** The view that the navigation marks. For one lock, only an answer tells. */
let section = currentRoute().name;

const refresh = poller(read, show);

async function read() {
    const { name, query } = currentRoute();
    const hadToken = hasToken();
    try {
        return { name, query, hadToken, answer: await get(name, query), error: null };
    } catch (error) {
        if (error instanceof ApiError) {
            return { name, query, hadToken, answer: null, error };
        }
        throw error;
    }
}

/** @param {Awaited<ReturnType<typeof read>>} outcome */
function show({ name, query, hadToken, answer, error }) {
    if (error?.status === 401 && hadToken) {
        // The rejected token is gone, and reading may need none.
        return 0;
    }
    const isRefused = error?.isRefusal ?? false;
    const known = answer && bestKnown(name, query, answer);
    const shown = known?.answer;
    status = error?.status === 401 ? null : known?.status ?? status;
    const view = VIEWS.get(name);
    section = view?.section ? (shown ? view.section(shown) : section) : name;
    answeredAt = answer ? performance.now() : answeredAt;
    if (known) {
        showContent = () => patch(content, shown ? view?.render(shown, query, performance.now() - known.at)
            : placeholder('This view was not read while the last leader served.'));
    } else if (isRefused) {
        showContent = () => patch(content);
    }
    showConnection(error, false);
    if (shown && name === 'lock') {
        followLock(shown);
    }
    if (isRefused) {
        // Repeating the request would only fill the server's audit log.
        return null;
    }
    return answer?.status.state === 'starting' ? STARTING_INTERVAL_MILLIS : INTERVAL_MILLIS;
}

/**
 * Shows how current the page is, and does so again whenever the next outcome is overdue.
 *
 * @param {ApiError | null} error
 * @param {boolean} isLate
 */
function showConnection(error, isLate) {
    /** @type {Connection} */
    const connection = { status, error, isLate, silentMillis: performance.now() - answeredAt };
    showHeader(connection, section);
    showBanners(connection);
    showContent?.();
    content.classList.toggle('stale', isOutdated(connection, section !== 'nodes'));
    clearTimeout(lateTimer);
    if (!error?.isRefusal) {
        lateTimer = setTimeout(() => showConnection(error, true), isLate ? INTERVAL_MILLIS : LATE_MILLIS);
    }
}

function navigate() {
    takeTokenFromUrl();
    const { name, query } = currentRoute();
    const view = VIEWS.get(name);
    if (!view) {
        location.replace(href('locks'));
        return;
    }
    const lock = name === 'lock' ? query.get('name') : null;
    if (subject !== `${name} ${lock}`) {
        patch(title, lock === null ? view.title : userText(lock));
        patch(byId('subtitle', HTMLElement), view.subtitle);
        patch(content);
        showContent = null;
        cancelBreak();
        document.title = `${lock === null ? view.title : userString(lock)} · Locker`;
        if (subject) {
            title.focus({ preventScroll: true });
            scrollTo(0, 0);
        }
        subject = `${name} ${lock}`;
    }
    byId('search-box', HTMLElement).hidden = !view.search;
    search.placeholder = search.ariaLabel = `Search ${view.search}`;
    search.value = query.get('q') ?? '';
    refresh();
}

/** @param {DOMStringMap} data the data attributes of a button */
async function act({ action }) {
    if (action === 'logout') {
        setToken(null);
    } else if (action === 'login') {
        await askToLogIn();
    } else if (status?.viewer.breaking === 'on' || await askToLogIn()) {
        await askToBreak();
    }
    refresh();
}

document.addEventListener('click', event => {
    const button = event.target instanceof Element ? event.target.closest('[data-action]') : null;
    if (button instanceof HTMLElement) {
        act(button.dataset);
    }
});
document.addEventListener('keydown', event => {
    if (event.key === '/' && !(event.target instanceof HTMLInputElement) && search.checkVisibility()) {
        event.preventDefault();
        search.focus();
    }
});
search.addEventListener('input', () => {
    history.replaceState(null, '', hrefWith({ q: search.value, offset: '' }));
    refresh();
});
byId('skip', HTMLElement).addEventListener('click', () => title.focus());
addEventListener('hashchange', navigate);
showHeader({ status, error: null, isLate: false, silentMillis: 0 }, section);
navigate();
