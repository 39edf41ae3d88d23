// What surrounds a list: links to its other pages, or the reason why it is empty.

import { h } from './dom.js';
import { currentRoute, hrefWith } from './route.js';
import { number } from './text.js';

/** @import { Child } from './dom.js' */
/** @import { Listing, Status } from './types.js' */

export const PAGE_SIZE = 50;

/**
 * @template T
 * @param {Listing<T>} answer
 * @param {string} things what is listed, in the plural
 * @param {Child} hint how such things come to exist
 * @param {(items: T[]) => Child} render
 */
export function listing(answer, things, hint, render) {
    if (answer.total === 0) {
        const isSearch = ['q', 'prefix'].some(name => currentRoute().query.get(name));
        return empty(answer.status, isSearch ? `No ${things} match the search` : `No ${things}`, !isSearch && hint);
    }
    return h('div', { 'data-key': 'list' }, answer.items.length > 0 && render(answer.items), pager(answer));
}

/**
 * Says that there is nothing, and claims no more than has been read.
 *
 * @param {Status} status
 * @param {string} finding a sentence without its full stop
 * @param {Child} hint
 */
export function empty({ ageMillis, state, scan, viewer }, finding, hint) {
    if (ageMillis === null) {
        return placeholder(state === 'starting' ? 'Reading the backend…' : 'Nothing has been read yet.');
    }
    const scope = !scan.complete ? ' in what has been read so far' : viewer.restricted ? ' in what you may see' : '';
    return placeholder(`${finding}${scope}.`, hint);
}

/**
 * @param {Child} headline
 * @param {Child} [hint]
 */
export function placeholder(headline, hint) {
    return h('div.empty', { 'data-key': 'empty' }, h('strong', {}, headline), hint && h('p', {}, hint));
}

/** @param {Listing<unknown>} answer */
function pager({ total, offset, items }) {
    const end = offset + items.length;
    const previous = Math.max(0, Math.min(offset, total) - PAGE_SIZE);
    /** @type {(label: string, to: number) => Element} */
    const link = (label, to) => h('a.button', { 'href': hrefWith({ offset: `${to}` }), 'data-key': label }, label);
    return total > items.length && h('nav.pager', { 'aria-label': 'Pages' },
        h('span.muted', {}, items.length ? `${number(offset + 1)} to ${number(end)} of ${number(total)}`
            : `The list has only ${number(total)}.`),
        offset > 0 && link('Previous', previous),
        end < total && link('Next', end));
}
