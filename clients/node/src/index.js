'use strict';

// The entry point for `require`.
Object.assign(require('./builtins.js').builtins, {
    http: require('node:http'),
    https: require('node:https'),
    os: require('node:os'),
    tls: require('node:tls'),
    url: require('node:url'),
});

module.exports = require('./exports.js');
