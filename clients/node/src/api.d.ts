/** A client of one cluster. It keeps nothing open between holds, and needs no closing. */
export class Client {
    /** @param urls the HTTP URLs of all nodes, as an array or separated by commas */
    constructor(urls: string | readonly string[], options?: ClientOptions);

    /**
     * Holds a lock while `body` runs, releases it however `body` ends, and returns the result of `body`. The lock is
     * not reentrant.
     *
     * @throws {BusyError} if others held the lock for the whole wait
     * @throws {LostError} if the hold was lost during a body that threw nothing itself
     * @throws {LockerError} if the lock could not be requested, so that the body has not run
     */
    withLock<T>(name: string, body: (hold: Hold) => T | PromiseLike<T>, options?: LockOptions): Promise<T>;
}

export interface ClientOptions {
    /** The user's secret token, if the server has access control. */
    bearer?: string;
    /** The trusted authorities and the client certificate for https URLs: the contents of PEM files. */
    tls?: { ca?: string | Uint8Array; cert?: string | Uint8Array; key?: string | Uint8Array; passphrase?: string };
    /** How long a step looks for a serving node, beyond the wait for the lock. The default is 10 seconds. */
    failoverTimeoutMillis?: number;
}

export interface LockOptions {
    /** How long to wait for other holders. 0 only tries, and `Infinity` sets no limit. The default is one second. */
    waitMillis?: number;
    /** The lease, from 100 ms to 24 hours. A crashed holder blocks others for this long. The default is 30 seconds. */
    ttlMillis?: number;
    /** Whether other shared holders may have the lock at the same time. */
    shared?: boolean;
    /** Makes the lock a semaphore with this many permits. */
    limit?: number;
    /** How many permits of the semaphore to take. The default is 1. */
    permits?: number;
}

/** A grant of a lock. The event loop renews it, so a body that blocks the loop for most of a lease loses it. */
export interface Hold {
    /** The fencing token. Show it to the resource that the lock protects. */
    readonly token: bigint;
    /** Aborted with a {@link LostError} when the hold is lost. A release does not abort it. */
    readonly signal: AbortSignal;
    /** Throws {@link LostError} unless the hold is valid. It may end right after, so a resource must check tokens. */
    check(): void;
}

/** The base of all failures. It is thrown itself for untrusted certificates, and for URLs of several clusters. */
export class LockerError extends Error {}

/** Others held the lock for the whole wait. The body has not run. */
export class BusyError extends LockerError {
    name: 'BusyError';
}

/** The hold has ended, and another client may have the lock. */
export class LostError extends LockerError {
    name: 'LostError';
}

/** No node has served a request in time. The body has not run, so a retry is safe. */
export class UnavailableError extends LockerError {
    name: 'UnavailableError';
}

/** The server has refused a request. */
export class RefusedError extends LockerError {
    constructor(message: string, code: string);
    name: 'RefusedError';
    /** The HTTP API's type of problem, such as "unauthenticated". */
    readonly code: string;
}
