// Tables, which become lists of labelled values on a narrow screen.

import { h } from './dom.js';

/** @import { Child } from './dom.js' */

/**
 * @template T
 * @typedef {[label: string, cell: (item: T) => Child, style?: string]} Column
 */

/**
 * Creates a table whose first column names the row. The roles are explicit, because some browsers drop the implicit
 * ones when the narrow layout changes `display`.
 *
 * @template T
 * @param {string} label
 * @param {T[]} items
 * @param {(item: T, index: number) => string | number} keyOf identifies a row from one update to the next
 * @param {Column<T>[]} columns
 */
export function table(label, items, keyOf, columns) {
    const head = columns.map(([name, , style]) => h('th', { role: 'columnheader', scope: 'col', class: style }, name));
    const rows = items.map((item, index) => h('tr', { 'role': 'row', 'data-key': keyOf(item, index) },
        columns.map(([name, cell, style], column) => (
            h('td', { 'role': column ? 'cell' : 'rowheader', 'class': style, 'data-label': name },
                h('div', {}, cell(item)))))));
    return h('table', { 'role': 'table', 'aria-label': label },
        h('thead', { role: 'rowgroup' }, h('tr', { role: 'row' }, head)),
        h('tbody', { role: 'rowgroup' }, rows));
}
