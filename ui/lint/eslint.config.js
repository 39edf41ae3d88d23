import js from '@eslint/js';

const markupParsers = ['innerHTML', 'outerHTML', 'insertAdjacentHTML', 'setHTMLUnsafe', 'createContextualFragment',
    'parseFromString', 'srcdoc', 'write', 'writeln'];

export default [
    js.configs.recommended,
    {
        rules: {
            // TypeScript knows the browser's globals, and reports unknown names.
            'no-undef': 'off',
            'curly': 'error',
            'eqeqeq': 'error',
            'no-eval': 'error',
            'no-implied-eval': 'error',
            'no-new-func': 'error',
            'no-shadow': 'error',
            'no-var': 'error',
            'prefer-const': 'error',
            'no-restricted-properties': ['error', ...markupParsers.map(property => (
                { property, message: 'Text from clients must stay text. Build elements with dom.js.' }))],
            // The limits of the house rules for Java.
            'max-len': ['error', 120],
            'max-lines': ['error', 500],
            'max-lines-per-function': ['error', 60],
            'max-params': ['error', 5],
        },
    },
];
