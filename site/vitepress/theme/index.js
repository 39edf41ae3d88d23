// The default theme, with Mermaid's diagrams. Only a page that has a diagram loads Mermaid.
import mermaidUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import DefaultTheme from 'vitepress/theme';
import { h } from 'vue';
import './style.css';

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
    },
};

export default {
    extends: DefaultTheme,
    enhanceApp: ({ app }) => app.component('MermaidDiagram', MermaidDiagram),
};
