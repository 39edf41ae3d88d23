// Reads the site's navigation from the manual's tables of contents, so that the pages are listed only once.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { pageOf } from './repository-links.js';

const CONTENTS = 'docs/README.md';
const DESIGN_NOTES = 'docs/decisions/README.md';

/** Returns an entry for each list item that begins with a link. */
function entries(text, file) {
    return [...text.matchAll(/^(?:\*|\d+\.) \[(.+?)]\((.+?)\)/gm)].map(([, title, target]) => {
        const page = posix.join(posix.dirname(file), target);
        const entry = { text: title.replaceAll('`', ''), link: `/${pageOf(page).replace(/index\.md$/, '')}`, page };
        return page === DESIGN_NOTES
            ? { ...entry, collapsed: true, items: entries(readFileSync(page, 'utf8'), page) }
            : entry;
    });
}

/** Returns the sidebar, with a group for each section of the table of contents. */
export function readContents() {
    return readFileSync(CONTENTS, 'utf8').split(/^## /m).slice(1).map((section, index) => (
        { text: section.split('\n')[0], collapsed: index > 0, items: entries(section, CONTENTS) }));
}

/** Returns the source files of the sidebar's items, and of the items below them. */
export function pagesOf(items) {
    return items.flatMap(item => [item.page ?? [], pagesOf(item.items ?? [])].flat());
}

/** Throws if the sidebar lacks a page of the manual. */
export function checkContents(sidebar, pages) {
    const listed = new Set([CONTENTS, ...pagesOf(sidebar)]);
    const missing = pages.filter(page => page.startsWith('docs/') && !listed.has(page));
    if (missing.length > 0) {
        throw new Error(`The navigation lacks pages. List them in ${CONTENTS} or ${DESIGN_NOTES}. pages=${missing}`);
    }
}
