'use strict';

// The entry point for both `require` and `import`. The package is CommonJS, because Jest at its defaults cannot
// `require` an ES module. It gets Node's own modules from `process.getBuiltinModule`, because a bundle that is an ES
// module has no `require`.
const { Client } = require('./client.js');
const { BusyError, LockerError, LostError, RefusedError, UnavailableError } = require('./errors.js');

module.exports = { BusyError, Client, LockerError, LostError, RefusedError, UnavailableError };
