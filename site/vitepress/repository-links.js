// Makes links that were written for the repository work on the site. A linked source file is copied, because the
// repository has no fixed public address.
import { cpSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';

const linkedSources = new Set();

/** Returns the path of a Markdown file on the site, where a README is the index of its directory. */
export function pageOf(file) {
    return file.replace(/README\.md$/, 'index.md');
}

/** Returns a path that any web server shows as text. Many servers hide names that begin with a dot. */
function copyOf(file) {
    return `source/${file.replace(/^\./, '')}.txt`;
}

function rewrite(href, directory) {
    return href.replace(/^(?![a-z]+:)[^#]+/, target => {
        const file = posix.join(directory, target);
        if (file.endsWith('.md') && !file.startsWith('.')) {
            return pageOf(target);
        }
        if (!statSync(file, { throwIfNoEntry: false })?.isFile()) {
            return target; // The check of the links reports it.
        }
        linkedSources.add(file);
        return posix.relative(directory, copyOf(file));
    });
}

/** A plugin for markdown-it that points each relative link at a page, or at a copy of a source file. */
export function repositoryLinks(markdown) {
    markdown.core.ruler.push('repository-links', ({ tokens, env }) => {
        for (const token of tokens.flatMap(block => block.children ?? [])) {
            if (token.type === 'link_open') {
                token.attrSet('href', rewrite(token.attrGet('href'), posix.dirname(env.relativePath)));
            }
        }
    });
}

/** Adds the source files that the rendered pages link to. */
export function copyLinkedSources(outDir) {
    linkedSources.forEach(file => cpSync(file, join(outDir, copyOf(file))));
}
