// The site's search, which serves those who use Locker.
import { pagesOf } from './contents.js';
import { pageOf } from './repository-links.js';

/** Ranks guides first, and the changes last. VitePress sends the source to the browser, so it can use no imports. */
function boostDocument(url) {
    if (/\/docs\/(start|guide)\//.test(url)) {
        return 2;
    }
    return url.includes('/CHANGELOG') ? 0.5 : 1;
}

/**
 * Returns the settings of a search that leaves out the pages for contributors. They use the words of a user's question,
 * such as "timeout" and "election", for other things.
 */
export function localSearch(sidebar) {
    const excluded = new Set(pagesOf(sidebar.find(group => group.text === 'Contribute').items).map(pageOf));
    return {
        provider: 'local',
        options: {
            detailedView: true,
            miniSearch: { searchOptions: { boostDocument } },
            _render: (source, page, markdown) => excluded.has(pageOf(page.relativePath))
                ? ''
                : markdown.render(source, page),
        },
    };
}
