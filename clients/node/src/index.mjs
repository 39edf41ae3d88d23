// The entry point for `import`, and for bundlers.
import http from 'node:http';
import https from 'node:https';
import os from 'node:os';
import tls from 'node:tls';
import url from 'node:url';
import shared from './builtins.js';
import locker from './exports.js';

Object.assign(shared.builtins, { http, https, os, tls, url });

export const { BusyError, Client, LockerError, LostError, RefusedError, UnavailableError } = locker;
export default locker;
