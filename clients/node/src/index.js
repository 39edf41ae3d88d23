'use strict';

const { Client } = require('./client.js');
const { BusyError, LockerError, LostError, RefusedError, UnavailableError } = require('./errors.js');

// Node reads the names for an ES module's import from this literal, so both kinds of module get the same classes.
module.exports = { BusyError, Client, LockerError, LostError, RefusedError, UnavailableError };
