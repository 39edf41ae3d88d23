'use strict';

const TRACKED_LOCKS = 10_000;

/** The highest token that a client has seen of each lock, for at least the locks that were granted last. */
class HighestTokens {
    /** @type {Map<string, bigint>} */
    #recent = new Map();
    /** @type {Map<string, bigint>} */
    #older = new Map();

    /** @param {string} name */
    of(name) {
        return this.#recent.get(name) ?? this.#older.get(name) ?? 0n;
    }

    /**
     * @param {string} name
     * @param {bigint} token
     */
    record(name, token) {
        const seen = this.of(name);
        this.#recent.set(name, token > seen ? token : seen);
        if (this.#recent.size >= TRACKED_LOCKS) {
            this.#older = this.#recent;
            this.#recent = new Map();
        }
    }
}

exports.HighestTokens = HighestTokens;
