// The settings of VitePress. site/build runs it from the root of the repository, on a copy of the pages.
import { slug } from 'github-slugger';
import { defineConfig } from 'vitepress';
import { checkLinks } from './check-links.js';
import { checkContents, readContents } from './contents.js';
import { copyLinkedSources, pageOf, repositoryLinks } from './repository-links.js';
import { localSearch } from './search.js';

const sidebar = readContents();

/** Passes each Mermaid block to the theme, which draws it in the browser. */
function diagrams(markdown) {
    const renderCode = markdown.renderer.rules.fence;
    markdown.renderer.rules.fence = (tokens, index, ...rest) => tokens[index].info === 'mermaid'
        ? `<MermaidDiagram source="${markdown.utils.escapeHtml(tokens[index].content)}" />`
        : renderCode(tokens, index, ...rest);
}

export default defineConfig({
    title: 'Locker',
    description: 'Distributed locks with fencing tokens, for the JVM and the shell',
    base: process.env.SITE_BASE ?? '/',
    outDir: '../html',
    srcExclude: ['public/**'],
    rewrites: pageOf,
    head: [['link', { rel: 'icon', href: 'data:,' }]],
    markdown: {
        // Anchors and braces mean the same as on GitHub.
        anchor: { slugify: slug },
        attrs: { disable: true },
        config: markdown => markdown.use(repositoryLinks).use(diagrams),
    },
    // The search index is one large chunk, which a browser loads only for a search.
    vite: { build: { chunkSizeWarningLimit: 2000 } },
    themeConfig: {
        nav: [
            { text: 'Manual', link: '/docs/' },
            { text: 'Javadoc', link: '/api/index.html', target: '_self' },
            { text: 'Changes', link: '/CHANGELOG' },
        ],
        sidebar,
        outline: [2, 3],
        search: localSearch(sidebar),
    },
    buildEnd({ outDir, pages, site }) {
        copyLinkedSources(outDir);
        checkContents(sidebar, pages);
        checkLinks(outDir, site.base, pages.map(page => pageOf(page).replace(/\.md$/, '.html')));
    },
});
