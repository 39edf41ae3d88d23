declare global {
    /** Also for programs whose `lib` lacks `esnext.disposable`. */
    interface SymbolConstructor {
        readonly asyncDispose: unique symbol;
    }
}

/**
 * A client of one cluster. It needs no closing: only waits and holds keep the process running.
 *
 * The client renews a lease when a quarter of it has passed, and learns of a break then or at the release. It tries the
 * next node if one fails, or is silent for 4 seconds (less with a lease below 24). While no node serves, a call with a
 * limited wait fails at the latest after its wait plus twice the failover timeout. A call without a limit keeps
 * waiting, unless no node has ever answered. A waiter whose lease has ended joins the queue again at the back. A
 * release gives up after the failover timeout. The client uses no proxy from the environment, and follows no redirect.
 *
 * Any number of calls may wait, over at most 72 connections. The client puts at most 250 different locks into the
 * server's queues, at most 50 calls for one lock unless they are shared, and at most 1,000 calls beside the first for
 * each lock. With a lease below 12 seconds, a call counts several times. Further calls wait in this process, where
 * others can pass them. Beyond 50 different locks, a grant can be noticed half a second late.
 */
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

    /**
     * Waits for a lock. The hold is renewed, and keeps the process running, until it is released or lost.
     *
     * @throws {BusyError} if others held the lock for the whole wait
     * @throws {LockerError} if the lock could not be requested
     */
    acquire(name: string, options?: LockOptions): Promise<Hold>;

    /**
     * Rejects all waits and later calls with {@link LockerError}, and aborts the signals of all holds. A body keeps its
     * lock until it ends. A hold of `acquire` is no longer renewed, so it lasts until its release or the end of its
     * lease. What is still held when the process has nothing left to do is released. This waits a second for releases,
     * and at most five seconds in all. It never rejects.
     */
    close(): Promise<void>;

    [Symbol.asyncDispose](): Promise<void>;
}

export interface ClientOptions {
    /** The user's secret token, if the server has access control. */
    bearer?: string;
    /** The trusted authorities and the client certificate for https URLs: the contents of PEM files. */
    tls?: { ca?: string | Uint8Array; cert?: string | Uint8Array; key?: string | Uint8Array; passphrase?: string };
    /** How long a step looks for a serving node, beyond the wait for the lock. The default is 10 seconds. */
    failoverTimeoutMillis?: number;
    /** Receives the warnings of an unlimited wait during an outage. The default is the console. */
    logger?: Logger;
}

export interface Logger {
    warn(message: string): void;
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
    /** What those who inspect the lock see of this claim. */
    purpose?: string;
    /**
     * Ends the wait before `waitMillis` does: the call leaves the queue, and rejects with the signal's reason. It has
     * no effect on a hold.
     */
    signal?: AbortSignal;
}

/** A grant of a lock. The event loop renews it, so a body that blocks the loop for most of a lease loses it. */
export interface Hold {
    /** The fencing token. Show it to the resource that the lock protects. */
    readonly token: bigint;
    /** Aborted with a {@link LostError} when the hold is lost. A release does not abort it. */
    readonly signal: AbortSignal;
    /** Throws {@link LostError} unless the hold is valid. It may end right after, so a resource must check tokens. */
    check(): void;
    /** Releases the lock. The first call rejects with {@link LostError} if the hold was lost before. */
    release(): Promise<void>;
    [Symbol.asyncDispose](): Promise<void>;
}

/** The base of all failures. It is thrown itself if the client is closed, or its URLs, proxy or trust are wrong. */
export class LockerError extends Error {}

/** Others held the lock for the whole wait. The body has not run. */
export class BusyError extends LockerError {
    name: 'BusyError';
}

/** The hold has ended, and another client may have the lock. */
export class LostError extends LockerError {
    name: 'LostError';
}

/** No node has served in time, or the server's tokens have decreased. The body has not run, so a retry is safe. */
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
