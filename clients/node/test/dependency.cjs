'use strict';

// Stands for a library that requires the client, in a program that imports it.
exports.LostError = require('locker-client').LostError;
