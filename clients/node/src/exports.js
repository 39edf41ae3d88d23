'use strict';

// Both entry points export these, so that `require` and `import` get the same classes.
const { Client } = require('./client.js');
const { BusyError, LockerError, LostError, RefusedError, UnavailableError } = require('./errors.js');

module.exports = { BusyError, Client, LockerError, LostError, RefusedError, UnavailableError };
