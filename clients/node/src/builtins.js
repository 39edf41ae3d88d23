'use strict';

/**
 * Node's own modules, which each entry point supplies in its own way. The other files never require them, because a
 * bundle that is an ES module has no `require`.
 */
const builtins = /** @type {{
    http: typeof import('node:http'),
    https: typeof import('node:https'),
    os: typeof import('node:os'),
    tls: typeof import('node:tls'),
    url: typeof import('node:url'),
}} */ ({});

module.exports = { builtins };
