'use strict';

const { BusyError, busyError } = require('./errors.js');
const { inBackground, jitter, sleep } = require('./time.js');

/** @import { Cluster, Reply } from './cluster.js' */
/** @import { LockRequest, Wait } from './session.js' */
/**
 * @typedef {{giveUp: number, signal: AbortSignal, hasPlace: boolean, takesTurns: boolean, isRefused: boolean,
 *     wake: () => void}} Waiter
 */

/**
 * A place is the right to wait in the server's queue. The last few are only for lines that have none. They change hands
 * after each poll while other lines have none, because tries never get a lock that always has a queue.
 */
const MOST_PLACES = 56;
const COMMON_PLACES = 50;
const MOST_TRIES = 8;
/** A line without a place tries again after this pause, or after a longer one that keeps all lines to this rate. */
const TRY_PAUSE_MILLIS = 250;
const TRIES_PER_SECOND = 200;

/** The calls that want the same of one lock, so that the server's answer to one holds for those behind it. */
class Line {
    /** @type {Set<Waiter>} */
    unplaced = new Set();
    /** @type {Set<Waiter>} unplaced, and at the end of their waits */
    overdue = new Set();
    /** @type {Set<Waiter>} placed, and told by the server to wait */
    queued = new Set();
    places = 0;
    /** @type {Waiter | undefined} */
    trying;
    wasBusy = false;
    /** @type {NodeJS.Timeout | undefined} */
    pause;

    refuseOverdue() {
        for (const waiter of this.overdue) {
            waiter.isRefused = true;
            waiter.wake();
        }
        this.overdue.clear();
    }
}

/**
 * The limit on the claims that a client has waiting on the server, each of which needs a session and a connection. It
 * gives places to some calls, and keeps the others in lines. A line without a place only tries its lock from time to
 * time, so a free lock needs no place.
 */
class Waiters {
    #cluster;
    /** @type {Map<string, Line>} */
    #lines = new Map();
    #places = 0;
    #tries = 0;
    // The lines that await a first or a further place, and a first or a further try. Each is served in turn.
    /** @type {Set<Line>} */
    #firstPlace = new Set();
    /** @type {Set<Line>} */
    #furtherPlace = new Set();
    /** @type {Set<Line>} */
    #firstTry = new Set();
    /** @type {Set<Line>} */
    #furtherTry = new Set();

    /** @param {Cluster} cluster */
    constructor(cluster) {
        this.#cluster = cluster;
    }

    /**
     * Calls `ask` at each turn of this call, until it returns a grant. Throws BusyError at `giveUp`.
     * @param {LockRequest} request
     * @param {{giveUp: number, signal: AbortSignal}} limits
     * @param {(wait: Wait) => Promise<Reply>} ask
     */
    async acquire(request, { giveUp, signal }, ask) {
        const [key, began] = [keyOf(request), performance.now()];
        const waiter = { giveUp, signal, hasPlace: false, takesTurns: false, isRefused: false, wake() {} };
        const line = this.#lines.get(key) ?? new Line();
        this.#lines.set(key, line);
        line.unplaced.add(waiter);
        const onQueued = () => {
            if (waiter.takesTurns && line.queued.has(waiter) && this.#firstPlace.size > 0) {
                throw busyError(request.name);
            }
            line.queued.add(waiter);
            line.refuseOverdue();
        };
        try {
            while (await this.#awaitTurn(line, waiter)) {
                try {
                    const deadline = this.#deadline(giveUp);
                    return await ask({ began, giveUp: waiter.hasPlace ? giveUp : 0, deadline, signal, onQueued });
                } catch (error) {
                    if (!(error instanceof BusyError) || signal.aborted) {
                        throw error;
                    }
                    line.refuseOverdue();
                    if ((waiter.hasPlace && !waiter.takesTurns) || performance.now() >= giveUp) {
                        throw error;
                    }
                }
                if (waiter.hasPlace) {
                    line.unplaced = new Set([waiter, ...line.unplaced]);
                }
                this.#endTurn(line, waiter);
                this.#pause(line);
            }
            throw busyError(request.name);
        } finally {
            this.#leave(line, waiter);
            if (line.unplaced.size === 0 && line.places === 0) {
                this.#lines.delete(key);
            }
        }
    }

    /**
     * Ends the pause of those who want a lock that this client has given back.
     * @param {LockRequest} request
     */
    released(request) {
        this.#resume(this.#lines.get(keyOf(request)));
    }

    /**
     * A call that is only behind others has met no outage, so the failover timeout runs from the last answer.
     * @param {number} giveUp
     */
    #deadline(giveUp) {
        return Math.max(giveUp, this.#cluster.servedAt) + this.#cluster.failoverTimeout;
    }

    /**
     * Returns false if the wait is over, and the server has said that the lock is busy.
     * @param {Line} line
     * @param {Waiter} waiter
     */
    async #awaitTurn(line, waiter) {
        const { giveUp, signal } = waiter;
        this.#update(line);
        while (!waiter.hasPlace && line.trying !== waiter) {
            const now = performance.now();
            if (now < giveUp) {
                await sleep(giveUp - now, { signal, alarm: waiter });
            } else if (waiter.isRefused || line.queued.size > 0) {
                return false;
            } else if (now < this.#deadline(giveUp)) {
                const woken = sleep(this.#deadline(giveUp) - now, { signal, alarm: waiter });
                line.overdue.add(waiter);
                this.#resume(line);
                await woken;
            } else {
                throw this.#cluster.unavailableError();
            }
        }
        return true;
    }

    /** @param {Line} line */
    #pause(line) {
        const millis = jitter(Math.max(TRY_PAUSE_MILLIS, 1_000 * this.#firstPlace.size / TRIES_PER_SECOND));
        line.wasBusy = true;
        line.pause = inBackground(() => this.#resume(line), millis);
    }

    /** @param {Line} [line] */
    #resume(line) {
        if (line?.pause) {
            clearTimeout(line.pause);
            line.pause = undefined;
            this.#update(line);
        }
    }

    /**
     * @param {Line} line
     * @param {Waiter} waiter
     */
    #endTurn(line, waiter) {
        line.queued.delete(waiter);
        if (line.trying === waiter) {
            line.trying = undefined;
            this.#tries--;
        }
        if (waiter.hasPlace) {
            waiter.hasPlace = false;
            line.places--;
            this.#places--;
        }
    }

    /**
     * @param {Line} line
     * @param {Waiter} waiter
     */
    #leave(line, waiter) {
        this.#endTurn(line, waiter);
        line.unplaced.delete(waiter);
        line.overdue.delete(waiter);
        this.#update(line);
    }

    /** @param {Line} changed */
    #update(changed) {
        this.#enlist(changed);
        while (this.#firstPlace.size > 0 && this.#places < MOST_PLACES) {
            this.#givePlace(shift(this.#firstPlace));
        }
        while (this.#furtherPlace.size > 0 && this.#places < COMMON_PLACES) {
            this.#givePlace(shift(this.#furtherPlace));
        }
        while (this.#firstTry.size + this.#furtherTry.size > 0 && this.#tries < MOST_TRIES) {
            this.#giveTry(shift(this.#firstTry.size > 0 ? this.#firstTry : this.#furtherTry));
        }
    }

    /** @param {Line} line */
    #givePlace(line) {
        const waiter = shift(line.unplaced);
        waiter.hasPlace = true;
        waiter.takesTurns = this.#places >= COMMON_PLACES;
        line.places++;
        this.#places++;
        waiter.wake();
        this.#enlist(line);
    }

    /** @param {Line} line */
    #giveTry(line) {
        [line.trying] = line.unplaced;
        this.#tries++;
        line.trying.wake();
        this.#enlist(line);
    }

    /**
     * Lists a line for what it awaits. Where it is listed already, it keeps its turn.
     * @param {Line} line
     */
    #enlist(line) {
        const waits = line.unplaced.size > 0 && !line.trying;
        const mayTry = waits && line.places === 0 && !line.pause;
        /** @type {(lines: Set<Line>, belongs: boolean) => unknown} */
        const list = (lines, belongs) => belongs ? lines.add(line) : lines.delete(line);
        list(this.#firstPlace, waits && line.places === 0);
        list(this.#furtherPlace, waits && line.places > 0);
        list(this.#firstTry, mayTry && !line.wasBusy);
        list(this.#furtherTry, mayTry && line.wasBusy);
    }
}

/** @param {LockRequest} request */
function keyOf({ name, fields: { mode, permits, limit } }) {
    return `${mode} ${permits} ${limit} ${name}`;
}

/**
 * @template T
 * @param {Set<T>} queue
 */
function shift(queue) {
    const [first] = queue;
    queue.delete(first);
    return first;
}

module.exports = { Waiters };
