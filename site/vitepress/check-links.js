// Checks the finished HTML, because VitePress checks neither anchors, nor the navigation, nor links to other files.
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

const ORIGIN = 'https://site.invalid';

function exists(url, outDir, base) {
    const file = join(outDir, decodeURIComponent(url.pathname.replace(/\/$/, '/index.html').slice(base.length)));
    const anchor = decodeURIComponent(url.hash.slice(1));
    return url.pathname.startsWith(base)
        && statSync(file, { throwIfNoEntry: false })?.isFile()
        && (anchor === '' || readFileSync(file, 'utf8').includes(` id="${anchor}"`));
}

/** Throws if one of the pages refers to a file or an anchor that the site lacks. Other sites are not contacted. */
export function checkLinks(outDir, base, pages) {
    const broken = new Set();
    for (const page of pages) {
        for (const [, link] of readFileSync(join(outDir, page), 'utf8').matchAll(/ (?:href|src)="([^"]+)"/g)) {
            const url = new URL(link, ORIGIN + base + page);
            if (url.origin === ORIGIN && !exists(url, outDir, base)) {
                broken.add(`page=${page} link=${link}`);
            }
        }
    }
    if (broken.size > 0) {
        throw new Error(['The site has broken links.', ...broken].join('\n'));
    }
}
