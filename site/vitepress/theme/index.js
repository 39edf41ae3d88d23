// The default theme, with Mermaid's diagrams. Only a page that has a diagram loads Mermaid.
import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import DefaultTheme from 'vitepress/theme';
import { h } from 'vue';
import './style.css';

/** A diagram that would have to shrink further scrolls instead, so that its text stays readable on a phone. */
const MIN_SCALE = 0.8;

let mermaidLoaded;

function loadMermaid() {
    mermaidLoaded ??= new Promise((onload, onerror) => {
        document.head.append(Object.assign(document.createElement('script'), { src: mermaidUrl, onload, onerror }));
    });
    return mermaidLoaded;
}

const MermaidDiagram = {
    props: ['source'],
    render() {
        return h('pre', { class: 'diagram' }, this.source);
    },
    async mounted() {
        await loadMermaid();
        await globalThis.mermaid.run({ nodes: [this.$el] });
        const drawing = this.$el.querySelector('svg');
        drawing.style.minWidth = `${MIN_SCALE * drawing.viewBox.baseVal.width}px`;
    },
};

export default {
    extends: DefaultTheme,
    enhanceApp: ({ app }) => app.component('MermaidDiagram', MermaidDiagram),
};
