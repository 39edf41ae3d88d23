'use strict';

// The entry point for `require`. The package is CommonJS, because Jest and Node 18 cannot `require` an ES module. Both
// entry points share the same classes.
Object.assign(require('./builtins.js').builtins, {
    http: require('node:http'),
    https: require('node:https'),
    os: require('node:os'),
    tls: require('node:tls'),
    url: require('node:url'),
});

module.exports = require('./exports.js');
