// Reads the site's navigation from the manual's table of contents, so that the pages are listed only once.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { pageOf } from './repository-links.js';

const CONTENTS = 'docs/README.md';

/** Returns an entry for each list item that begins with a link. */
function entries(text) {
    return [...text.matchAll(/^(?:\*|\d+\.) \[(.+?)]\((.+?)\)/gm)].map(([, title, target]) => {
        const page = posix.join(posix.dirname(CONTENTS), target);
        return { text: title.replaceAll('`', ''), link: `/${pageOf(page).replace(/index\.md$/, '')}`, page };
    });
}

/** Returns the sidebar, with a group for each section of the table of contents. */
export function readContents() {
    return readFileSync(CONTENTS, 'utf8').split(/^## /m).slice(1).map((section, index) => (
        { text: section.split('\n')[0], collapsed: index > 0, items: entries(section) }));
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
        throw new Error(`The navigation lacks pages. List them in ${CONTENTS}. pages=${missing}`);
    }
}
