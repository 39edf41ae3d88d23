// Draws a cycle as a ring: numbered clients, and between them arrows with the locks that they wait for.

import { svg } from './dom.js';
import { duration, shorten, userString } from './text.js';

const RADIUS = 84;
const NODE_RADIUS = 15;
/** The angle between the centre of a client and the end of an arrow. */
const GAP = (NODE_RADIUS + 7) / RADIUS;
const MAX_LABEL = 17;
const MAX_LABELLED = 5;
const MAX_DRAWN = 9;

/**
 * Returns the picture, or nothing if the cycle is too long. Screen readers get the list beside it instead.
 *
 * @param {import('./types.js').Cycle} cycle
 */
export function cycleDiagram({ edges, forMillis }) {
    const step = (2 * Math.PI) / edges.length;
    const isLabelled = edges.length <= MAX_LABELLED;
    return edges.length <= MAX_DRAWN && svg('svg.ring', { 'viewBox': '-235 -130 470 260', 'aria-hidden': 'true' },
        edges.map((edge, index) => [
            arrow(index * step + GAP, (index + 1) * step - GAP, edge.kind),
            svg('g', { transform: `translate(${point(index * step, RADIUS)})` },
                svg('circle', { r: NODE_RADIUS }), svg('text.number', {}, index + 1)),
            isLabelled && label('name', edge.from.client, index * step, RADIUS + NODE_RADIUS + 12),
            isLabelled && label('lock', edge.lock ?? 'started', (index + 0.5) * step, RADIUS + 14),
        ]),
        svg('text.caption', { y: -11 }, 'observed for'),
        svg('text.age', { y: 9 }, duration(forMillis)));
}

/**
 * @param {number} angle clockwise from the top
 * @param {number} radius
 */
function point(angle, radius) {
    return `${(radius * Math.sin(angle)).toFixed(1)} ${(-radius * Math.cos(angle)).toFixed(1)}`;
}

/**
 * @param {number} from
 * @param {number} to
 * @param {string} kind
 */
function arrow(from, to, kind) {
    const base = to - 0.12;
    const isLong = base - from > Math.PI ? 1 : 0;
    return svg('g', {},
        svg(`path.arc.${kind}`, {
            d: `M ${point(from, RADIUS)} A ${RADIUS} ${RADIUS} 0 ${isLong} 1 ${point(base, RADIUS)}`,
        }),
        svg('path.tip', { d: `M ${point(to, RADIUS)} L ${point(base, RADIUS - 5)} L ${point(base, RADIUS + 5)} Z` }));
}

/**
 * @param {string} style
 * @param {string} text
 * @param {number} angle
 * @param {number} radius
 */
function label(style, text, angle, radius) {
    const side = Math.abs(Math.sin(angle)) < 0.1 ? 'middle' : Math.sin(angle) > 0 ? 'start' : 'end';
    return svg(`text.${style}.${side}`, { transform: `translate(${point(angle, radius)})` },
        shorten(userString(text), MAX_LABEL));
}
