// The default theme, with Mermaid's diagrams. Only a page that has a diagram loads Mermaid.
import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import DefaultTheme from 'vitepress/theme';
import { h } from 'vue';
import './style.css';

/** A diagram that would have to shrink further scrolls instead, so that its text stays readable on a phone. */
const MIN_SCALE = 0.8;

let mermaidLoaded;
let lastRun = Promise.resolve();

function loadMermaid() {
    mermaidLoaded ??= new Promise((onload, onerror) => {
        document.head.append(Object.assign(document.createElement('script'), { src: mermaidUrl, onload, onerror }));
    });
    return mermaidLoaded;
}

/**
 * Draws the page's diagrams that are not drawn yet. One run numbers them all, because Mermaid's default ids come from
 * the clock, and two diagrams with the same id are drawn over each other.
 */
async function drawAll() {
    await loadMermaid();
    globalThis.mermaid.initialize({ deterministicIds: true });
    await globalThis.mermaid.run({ querySelector: '.diagram' });
}

const MermaidDiagram = {
    props: ['source'],
    render() {
        return h('pre', { class: 'diagram' }, this.source);
    },
    async mounted() {
        lastRun = lastRun.then(drawAll, drawAll);
        await lastRun;
        const drawing = this.$el.querySelector('svg');
        drawing.style.minWidth = `${MIN_SCALE * drawing.viewBox.baseVal.width}px`;
    },
};

export default {
    extends: DefaultTheme,
    enhanceApp: ({ app }) => app.component('MermaidDiagram', MermaidDiagram),
};
