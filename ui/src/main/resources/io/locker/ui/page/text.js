// Turns names, numbers and durations into text for people.

import { h } from './dom.js';

/** Control and format characters (which include the bidirectional controls), line separators and lone surrogates. */
const INVISIBLE = /([\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}])/gu;

/** @param {string} character */
function codePoint(character) {
    return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
}

/**
 * Shows text from a client. Invisible characters appear as code points, and the text cannot reorder its surroundings.
 *
 * @param {string} text
 */
export function userText(text) {
    return h('bdi', {}, text.split(INVISIBLE)
        .map((part, index) => (index % 2 ? h('span.code-point', {}, codePoint(part)) : part || null)));
}

/**
 * Does the same as {@link userText} where only a string is possible, as in a title.
 *
 * @param {string} text
 */
export function userString(text) {
    return text.replace(INVISIBLE, character => `[${codePoint(character)}]`);
}

/**
 * Shortens a string to a number of code points, by replacing its middle with an ellipsis.
 *
 * @param {string} text
 * @param {number} length
 */
export function shorten(text, length) {
    const all = [...text];
    const tail = Math.floor(length / 3);
    return all.length <= length ? text : `${all.slice(0, length - tail - 1).join('')}…${all.slice(-tail).join('')}`;
}

/**
 * Formats a duration with at most two units, as in "3 h 2 min".
 *
 * @param {number} millis
 */
export function duration(millis) {
    const seconds = Math.max(0, Math.floor(millis / 1000));
    /** @type {(size: number, unit: string, smallerSize: number, smallerUnit: string) => string} */
    const twoUnits = (size, unit, smallerSize, smallerUnit) => {
        const rest = Math.floor((seconds % size) / smallerSize);
        return `${Math.floor(seconds / size)} ${unit}${rest ? ` ${rest} ${smallerUnit}` : ''}`;
    };
    if (seconds < 60) {
        return `${seconds} s`;
    }
    if (seconds < 3600) {
        return twoUnits(60, 'min', 1, 's');
    }
    return seconds < 86400 ? twoUnits(3600, 'h', 60, 'min') : twoUnits(86400, 'd', 3600, 'h');
}

/** @param {number} millis */
export function ago(millis) {
    return millis < 1000 ? 'just now' : `${duration(millis)} ago`;
}

/** @param {number} value */
export function number(value) {
    return value.toLocaleString('en-US');
}

/**
 * Formats a number with its noun, as in "1 lock" and "2,000 locks".
 *
 * @param {number} value
 * @param {string} noun a noun with a regular plural
 */
export function count(value, noun) {
    return `${number(value)} ${noun}${value === 1 ? '' : 's'}`;
}

/** @param {number} millis a duration that may be less than a second */
export function runTime(millis) {
    return millis < 1000 ? `${millis} ms` : duration(millis);
}

/** @param {number} epochMillis shown in the viewer's time zone, as in "03:07:45" */
export function timeOfDay(epochMillis) {
    return new Date(epochMillis).toTimeString().slice(0, 8);
}

/** @param {number} epochMillis shown in the viewer's time zone, as in "2026-12-28 03:07:45" */
export function dateAndTime(epochMillis) {
    const date = new Date(epochMillis);
    const day = [date.getFullYear(), date.getMonth() + 1, date.getDate()].map(part => `${part}`.padStart(2, '0'));
    return `${day.join('-')} ${timeOfDay(epochMillis)}`;
}

/** @param {string} text from the server, whose times are in UTC */
export function withLocalTimes(text) {
    return text.replace(/(?<=\bat )\d{4}-\d\d-\d\dT[\d:.]+Z/g, time => dateAndTime(Date.parse(time)));
}
