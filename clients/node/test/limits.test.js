'use strict';

// Tests the limits on places and connections in the sources, against a model of the server and in simulated time.
const assert = require('node:assert/strict');
const { test } = require('node:test');
const { setImmediate } = require('node:timers/promises');
const { Cluster } = require('../src/cluster.js');
const { BusyError, RefusedError } = require('../src/errors.js');
const { Session } = require('../src/session.js');
const { sleep } = require('../src/time.js');
const { NO_PLACE, Waiters } = require('../src/waiters.js');

/** @import { Request } from '../src/node.js' */
/** @import { Wait } from '../src/session.js' */
/** @typedef {{number: number, isShared: boolean, isHeld: boolean, renewedAt: number, wake: () => void}} Ticket */

const TTL = 30_000;
const ROUND_TRIP = 2;
const PLACES = 1_000;
const LINES = 250;
const OF_ONE_LOCK = 50;
const HELD = { session: '1', state: 'held', expiresInMillis: TTL };
const NEVER = /** @type {AbortSignal} */ (/** @type {unknown} */ (
    { aborted: false, throwIfAborted() {}, addEventListener() {}, removeEventListener() {} }));
const UNLIMITED = { deadline: Infinity, signal: NEVER, needsTicket: false, awaitPoll: async () => true };

/** @param {number} seed */
function generator(seed) {
    let state = seed * 7_919 + 104_729;
    return () => (state = state * 48_271 % 2_147_483_647) / 2_147_483_647;
}

/**
 * Runs on a clock that jumps to the next timer.
 * @template T
 * @param {() => Promise<T>} work
 */
async function simulate(work, seed = 0) {
    const real = { setTimeout, clearTimeout, performance };
    const { random } = Math;
    /** @type {Map<number, Set<{action: () => void}>>} by millisecond */
    const timers = new Map();
    let [now, isDone] = [0, false];
    Math.random = generator(seed);
    Object.assign(globalThis, {
        performance: { now: () => now },
        clearTimeout: (/** @type {{action: () => void}} */ timer) => timer.action = () => {},
        setTimeout(/** @type {() => void} */ action, /** @type {number} */ millis) {
            const [timer, at] = [{ action }, now + Math.max(1, Math.ceil(millis))];
            timers.set(at, (timers.get(at) ?? new Set()).add(timer));
            return timer;
        },
    });
    try {
        const result = work();
        result.then(() => isDone = true, () => isDone = true);
        for (await setImmediate(); !isDone; await setImmediate()) {
            while (!timers.has(++now)) {
                assert.ok(now < 600_000, 'Everything waits for ever.');
            }
            assert.ok(now < 600_000, 'A call is never served.');
            timers.get(now)?.forEach(timer => timer.action());
        }
        return await result;
    } finally {
        Object.assign(globalThis, real);
        Math.random = random;
    }
}

/** Grants each lock in order. It stands for the client's `Cluster`. */
class Server {
    failoverTimeout = 10_000;
    servedAt = 0;
    numbers = 0;
    mostWaitingRequests = 0;
    mostTickets = 0;
    longestSilence = 0;
    #waitingRequests = 0;
    /** @type {Map<string, Ticket[]>} the holders first */
    #queues = new Map();
    /** @type {Map<string, Ticket>} by session */
    #tickets = new Map();

    /** @param {string} name */
    enter(name, isShared = false) {
        const ticket = { number: ++this.numbers, isShared, isHeld: false, renewedAt: performance.now(), wake() {} };
        this.#grant(name, [...this.#queues.get(name) ?? [], ticket]);
        return ticket;
    }

    /**
     * @param {string} name
     * @param {Ticket} ticket
     */
    leave(name, ticket) {
        this.#grant(name, this.#queues.get(name)?.filter(each => each !== ticket) ?? []);
    }

    /**
     * @param {string} name
     * @param {Ticket[]} queue
     */
    #grant(name, queue) {
        this.#queues.set(name, queue);
        const writer = queue.findIndex(ticket => !ticket.isShared);
        for (const ticket of queue.slice(0, writer < 0 ? queue.length : writer || 1).filter(each => !each.isHeld)) {
            ticket.isHeld = true;
            ticket.wake();
        }
    }

    /**
     * Plays another process.
     * @param {string} name
     * @param {number} millis
     */
    async takeTurns(name, millis) {
        while (true) {
            const ticket = this.enter(name);
            await (ticket.isHeld || sleep(Infinity, { alarm: ticket }));
            await sleep(millis, {});
            this.leave(name, ticket);
        }
    }

    /** @param {Request} request */
    async call({ path, body, lock = '' }) {
        const [sent, [route, query]] = [performance.now(), path.split('?')];
        await sleep(ROUND_TRIP, {});
        const { session, mode, wait = '0' } = Object(body ?? Object.fromEntries(new URLSearchParams(query)));
        if (mode) {
            this.#tickets.set(session, this.enter(lock, mode === 'shared'));
            this.mostTickets = Math.max(this.mostTickets, this.#tickets.size);
        }
        const ticket = this.#tickets.get(session);
        assert.ok(ticket && performance.now() < ticket.renewedAt + TTL, 'A ticket has expired.');
        this.longestSilence = Math.max(this.longestSilence, performance.now() - ticket.renewedAt);
        ticket.renewedAt = performance.now();
        if (!ticket.isHeld && parseInt(wait) > 0) {
            this.mostWaitingRequests = Math.max(this.mostWaitingRequests, ++this.#waitingRequests);
            await sleep(parseInt(wait), { alarm: ticket });
            this.#waitingRequests--;
        }
        const isRefused = route.endsWith('/acquire') && !ticket.isHeld;
        if (isRefused || route.endsWith('/release')) {
            this.#tickets.delete(session);
            this.leave(lock, ticket);
        }
        if (isRefused) {
            throw new RefusedError('The lock is held by others.', 'busy');
        }
        return { sent, ...ticket.isHeld ? HELD : { state: 'waiting', number: ticket.number } };
    }
}

/** Runs calls as a claim does. Without limits, each has a place and a connection. */
class Client {
    server = new Server();
    #waiters;

    constructor(hasLimits = true) {
        this.#waiters = hasLimits ? new Waiters(Object(this.server)) : undefined;
    }

    /**
     * Resolves with how long the call has waited, or with its failure.
     * @param {string} name
     * @param {number} wait
     */
    async call(name, wait, { mode = 'exclusive', ttl = TTL } = {}) {
        const [session, began] = [new Session(Object(this.server), ttl), performance.now()];
        const [request, limits] = [{ name, ttl, fields: { mode } }, { giveUp: began + wait, signal: NEVER }];
        session.id = String(++this.server.numbers);
        /** @param {Wait} turn */
        const ask = turn => session.acquire(name, request.fields, turn).catch(async error => {
            await session.release(Infinity);
            throw error;
        });
        try {
            await (this.#waiters?.acquire(request, limits, ask) ?? ask({ ...UNLIMITED, ...limits, began }));
        } catch (error) {
            assert.ok(error instanceof BusyError, Object(error));
            return error;
        }
        const waited = performance.now() - began;
        await session.release(Infinity);
        return waited;
    }

    /**
     * Starts calls for locks that another process holds.
     * @param {string[]} names
     */
    standBy(names, wait = Infinity, ttl = TTL) {
        new Set(names).forEach(name => this.server.enter(name));
        return names.map(name => this.call(name, wait, { ttl }));
    }
}

/**
 * @template T
 * @param {number} length
 * @param {(index: number) => T} create
 */
function list(length, create) {
    return Array.from({ length }, (_, index) => create(index));
}

/**
 * Resolves with the limit and the result of each call for a lock that changes hands.
 * @param {Client} client
 * @param {number[]} mix
 * @param {number} seed
 */
function runMix(client, [standbyLocks, waitersOfOneLock, readers], seed) {
    const chance = generator(seed);
    /** @type {<T>(choices: T[]) => T} */
    const choose = choices => choices[Math.floor(chance() * choices.length)];
    const stuck = [...list(waitersOfOneLock, () => 'stuck'), ...list(standbyLocks, index => `standby${index}`)];
    client.standBy(stuck, choose([Infinity, 3_600_000]));
    const busy = list(8, index => ({ name: `busy${index}`, turn: choose([50, 500, 3_000]) }));
    for (const { name, turn } of [...busy, ...busy, ...busy, { name: 'document', turn: 1_000 }]) {
        client.server.takeTurns(name, turn);
    }
    const call = async (name = 'free', wait = 0, mode = 'exclusive') => {
        await sleep(1_000 * (1 + chance()), {});
        return { wait, result: await client.call(name, wait, { mode }) };
    };
    const writers = list(40, () => choose(busy)).map(({ name, turn }) => call(name, turn * choose([1, 8, 20])));
    return Promise.all([...list(readers, () => call('document', 4_000, 'shared')), ...writers, call()]);
}

[[64, 0, 0], [0, 50, 400], [0, 0, 900], [100, 1_200, 400], [1_100, 0, 0]].forEach((mix, seed) => {
    test(`what a client without limits serves in half of its wait is served; mix=${mix} seed=${seed}`, async () => {
        const [client, [standbyLocks, , readers]] = [new Client(), mix];
        const expected = await simulate(() => runMix(new Client(false), mix, seed), seed);
        const found = await simulate(() => runMix(client, mix, seed), seed);
        const easy = found.filter(({ wait }, index) => Number(expected[index].result) <= wait / 2 + 2 * ROUND_TRIP);
        assert.ok(easy.length > readers + 10);
        const failures = easy.map(({ result }) => result).filter(result => result instanceof BusyError).map(String);
        assert.deepEqual(failures.filter(failure => standbyLocks < PLACES || !failure.includes(NO_PLACE)), []);
        assert.ok(client.server.mostWaitingRequests <= 64);
        assert.ok(client.server.mostTickets <= PLACES + 64 + LINES);
    });
});

test('a lock with a queue is reached beside more locks than places', async () => {
    for (const wait of [4_000, Infinity]) {
        assert.equal(typeof await simulate(() => {
            const client = new Client();
            client.standBy(list(300, index => `standby${index}`), Infinity, 3_000);
            list(3, () => client.server.takeTurns('busy', 1_000));
            return client.call('busy', wait);
        }), 'number');
    }
});

test('an unlimited wait is served beside limited ones', async () => {
    // The call is the newest, or the oldest, or it is displaced and needs a turn.
    for (const [locks, earlier, patience] of [[400, 400, 4_000], [400, 0, 4_000], [LINES + 4, 50, 60_000]]) {
        assert.equal(typeof await simulate(async () => {
            const [client, names] = [new Client(), list(locks, index => `standby${index}`)];
            client.standBy(names.slice(0, earlier), 600_000, 4_000);
            list(3, () => client.server.takeTurns('busy', 1_000));
            await sleep(500, {});
            const call = client.call('busy', Infinity);
            await sleep(100, {});
            client.standBy(names.slice(earlier), 600_000, 4_000);
            return Promise.race([call, sleep(patience, {})]);
        }), 'number');
    }
});

test('a long wait keeps its place beside newer short waits', () => simulate(async () => {
    const client = new Client();
    list(4, () => client.server.takeTurns('busy', 3_500));
    await sleep(1_000, {});
    list(320, async index => {
        client.server.enter(`held${index}`);
        await sleep(20 * index, {});
        while (true) {
            await client.call(`held${index}`, 6_000);
        }
    });
    const waited = await client.call('busy', 25_000);
    assert.ok(Math.abs(Number(waited) - 13_000) < 100, String(waited));
}));

test('readers with a short wait take the places of long waits', async () => {
    for (const [each, wait] of [[1, Infinity], [2, Infinity], [2, 600_000]]) {
        const results = await simulate(async () => {
            const client = new Client();
            client.standBy(list(each * 200, index => `standby${index % 200}`), wait, 2_000);
            list(3, () => client.server.takeTurns('busy', 300));
            await sleep(1_000, {});
            return Promise.all(list(100, () => client.call('busy', 3_000, { mode: 'shared' })));
        });
        assert.equal(results.filter(result => result instanceof BusyError).length, 0);
    }
});

test('a grant is used within the default wait of others', () => simulate(async () => {
    const [client, names] = [new Client(), list(900, index => `standby${index}`)];
    const holds = names.map(name => client.server.enter(name));
    names.forEach(name => client.call(name, Infinity));
    await sleep(3_000, {});
    const tickets = list(100, index => {
        client.server.leave(names[9 * index], holds[9 * index]);
        return client.server.enter(names[9 * index]);
    });
    await sleep(750, {});
    assert.equal(tickets.filter(ticket => !ticket.isHeld).length, 0);
}));

test('a ticket is renewed as often as a hold', () => simulate(async () => {
    const client = new Client();
    client.standBy(list(8, () => 'stuck'));
    await sleep(TTL, {});
    assert.ok(Math.abs(client.server.longestSilence - TTL / 4) < 100);
}));

test('an error says whether the call has lacked a place', async () => {
    const names = list(OF_ONE_LOCK + 100, () => 'stuck');
    const errors = await simulate(() => Promise.all(new Client().standBy(names, 1_000)));
    const lacked = errors.map(error => String(error).includes(NO_PLACE));
    assert.deepEqual(lacked, list(names.length, index => index >= OF_ONE_LOCK));
});

test('another process waits behind only a part of a batch', async () => {
    /** @param {string} mode */
    const queued = mode => simulate(async () => {
        const client = new Client();
        client.server.enter('stuck');
        list(600, () => client.call('stuck', 60_000, { mode }));
        await sleep(5_000, {});
        return client.server.mostTickets;
    });
    assert.equal(await queued('exclusive'), OF_ONE_LOCK);
    assert.equal(await queued('shared'), 600);
});

test('a renewal passes the requests that await a connection', () => simulate(async () => {
    let stalled = 0;
    /** @param {Request} request */
    const send = ({ method }) => method === 'DELETE'
        ? new Promise(() => stalled++)
        : { status: 200, clusterId: '', content: JSON.stringify(HELD) };
    const node = Object({ send, idleConnections: () => [] });
    const session = new Session(new Cluster([node], { failoverTimeout: 10_000, logger: console }), TTL);
    session.id = '1';
    await session.acquire('a', {}, { ...UNLIMITED, began: 0, giveUp: 0 });
    const closing = list(200, () => session.close(Infinity));
    await sleep(1_000, {});
    assert.ok(stalled < closing.length);
    assert.ok(await session.renew(TTL, NEVER) > TTL / 2);
}));
