import { setTimeout as sleep } from 'node:timers/promises';
import { describe, isClaimGone, LostError } from './errors.js';
import { leaseEnd } from './session.js';

/** Renews a grant until it is stopped or lost. The program sees only its `hold`. */
export class Lease {
    #session;
    #expires;
    #lost = new AbortController();
    #stopped = new AbortController();

    /**
     * @param {import('./session.js').Session} session
     * @param {import('./cluster.js').Reply} grant
     */
    constructor(session, grant) {
        this.#session = session;
        this.#expires = leaseEnd(grant);
        /** @type {import('./api.js').Hold} */
        this.hold = { token: BigInt(grant.token), signal: this.#lost.signal, check: () => this.#check() };
        this.#keepRenewing(this.#stopped.signal);
    }

    stop() {
        this.#stopped.abort(new LostError(`The body has ended, and so has its hold. name=${this.#session.name}`));
    }

    /**
     * Stops, and throws if the hold was lost, even by a break since the last renewal. An outage is no loss here.
     * @param {number} deadline
     */
    async confirm(deadline) {
        this.#check();
        this.stop();
        try {
            await this.#session.renew(Math.min(deadline, this.#expires));
        } catch (error) {
            if (isClaimGone(error)) {
                this.#lose(describe(error));
            }
        }
        this.#lost.signal.throwIfAborted();
    }

    #check() {
        if (!this.#stopped.signal.aborted && performance.now() >= this.#expires) {
            this.#lose('The lease has expired.');
        }
        this.#lost.signal.throwIfAborted();
        this.#stopped.signal.throwIfAborted();
    }

    /** @param {AbortSignal} signal */
    async #keepRenewing(signal) {
        try {
            while (!signal.aborted) {
                await sleep(Math.max(0, this.#expires - performance.now()) / 4, undefined, { signal });
                this.#check();
                this.#expires = await this.#session.renew(this.#expires, signal);
            }
        } catch (error) {
            if (!signal.aborted) {
                this.#lose(describe(error));
            }
        }
    }

    /** @param {string} reason */
    #lose(reason) {
        const fields = `name=${this.#session.name} token=${this.hold.token} reason=${reason}`;
        this.#lost.abort(new LostError(`The lock was lost. ${fields}`));
    }
}
