'use strict';

const { Session } = require('./session.js');
const { inBackground } = require('./time.js');

/** An idle session is closed before it expires, because the server counts an expiry as the death of a client. */
const IDLE_SHARE = 0.75;
const LONGEST_IDLE_MILLIS = 60_000;
const CLOSE_MILLIS = 1_000;
const MOST_IDLE = 64;
/** A program may create a client for each hold and close none, so only this many keep sessions and connections. */
const MOST_POOLS = 64;

/**
 * The pools that may have something open, the least recently used first.
 * @type {Set<SessionPool>}
 */
const recentPools = new Set();

function drainAll() {
    recentPools.forEach(pool => pool.drain());
}

/** The idle sessions of a client. It lends each to one claim at a time, so that no claim's end affects another. */
class SessionPool {
    /** @type {{session: Session, timer: NodeJS.Timeout}[]} */
    #idle = [];

    /** @param {import('./cluster.js').Cluster} cluster */
    constructor(cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the session that was used last, or one that is not open yet.
     * @param {number} ttl
     */
    take(ttl) {
        this.#markUsed();
        const index = this.#idle.findLastIndex(({ session }) => session.ttl === ttl);
        return index < 0 ? new Session(this.cluster, ttl) : this.#remove(index);
    }

    /**
     * Keeps a session without a claim for the next one, or closes it.
     * @param {Session} session
     * @param {number} deadline
     */
    async put(session, deadline) {
        this.#markUsed();
        if (this.#idle.length >= MOST_IDLE) {
            await session.close(deadline);
            return;
        }
        const expire = () => close(this.#remove(this.#idle.findIndex(idle => idle.session === session)));
        const timer = inBackground(expire, Math.min(LONGEST_IDLE_MILLIS, IDLE_SHARE * session.ttl));
        this.#idle.push({ session, timer });
    }

    /** Closes the idle sessions and connections. */
    async drain() {
        recentPools.delete(this);
        if (recentPools.size === 0) {
            process.off('beforeExit', drainAll);
        }
        const idle = this.#idle.splice(0);
        idle.forEach(({ timer }) => clearTimeout(timer));
        await Promise.all(idle.map(({ session }) => close(session)));
        this.cluster.disconnect();
    }

    /** @param {number} index */
    #remove(index) {
        const [{ session, timer }] = this.#idle.splice(index, 1);
        clearTimeout(timer);
        return session;
    }

    #markUsed() {
        if (recentPools.size === 0) {
            process.on('beforeExit', drainAll);
        }
        recentPools.delete(this);
        recentPools.add(this);
        if (recentPools.size > MOST_POOLS) {
            recentPools.values().next().value?.drain();
        }
    }
}

/** @param {Session} session */
function close(session) {
    return session.close(performance.now() + CLOSE_MILLIS);
}

exports.SessionPool = SessionPool;
