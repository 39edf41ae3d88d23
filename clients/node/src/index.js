export { Client } from './client.js';
export { BusyError, LockerError, LostError, RefusedError, UnavailableError } from './errors.js';
