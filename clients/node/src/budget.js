'use strict';

const { sleep } = require('./time.js');

/** Waiters use at most 64 of these, so releases have some too. */
const MOST_CONNECTIONS = 72;
const KEPT_FOR_RENEWALS = 4;

/** The limit on a client's connections. It lets requests begin in the order of their arrival, but renewals first. */
class ConnectionBudget {
    #free = MOST_CONNECTIONS;
    /** @type {Set<{wake: () => void}>} */
    #renewals = new Set();
    /** @type {Set<{wake: () => void}>} */
    #others = new Set();

    /**
     * Returns false if no connection was free before the deadline.
     * @param {import('./node.js').Request} request
     * @param {number} deadline
     */
    async take({ isRenewal, signal }, deadline) {
        const queue = isRenewal ? this.#renewals : this.#others;
        const alarm = { wake() {} };
        queue.add(alarm);
        this.#admit();
        try {
            while (queue.has(alarm) && performance.now() < deadline) {
                await sleep(deadline - performance.now(), { signal, isBackground: isRenewal, alarm });
            }
        } catch (error) {
            if (!queue.delete(alarm)) {
                this.giveBack();
            }
            throw error;
        }
        return !queue.delete(alarm);
    }

    giveBack() {
        this.#free++;
        this.#admit();
    }

    #admit() {
        this.#admitFrom(this.#renewals, 0);
        this.#admitFrom(this.#others, KEPT_FOR_RENEWALS);
    }

    /**
     * @param {Set<{wake: () => void}>} queue
     * @param {number} kept
     */
    #admitFrom(queue, kept) {
        while (queue.size > 0 && this.#free > kept) {
            const [alarm] = queue;
            queue.delete(alarm);
            this.#free--;
            alarm.wake();
        }
    }
}

exports.ConnectionBudget = ConnectionBudget;
