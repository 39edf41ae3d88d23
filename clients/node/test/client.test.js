'use strict';

// Tests the installed package. It needs a lock server, whose HTTP URLs are in the variable LOCKER_URLS.
const assert = require('node:assert/strict');
const { spawn } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { getEventListeners, once } = require('node:events');
const { readdirSync } = require('node:fs');
const { createServer } = require('node:net');
const { text } = require('node:stream/consumers');
const { test } = require('node:test');
const { setTimeout: sleep } = require('node:timers/promises');
const locker = require('locker-client');

const { BusyError, Client, LostError, UnavailableError } = locker;
const URLS = String(process.env.LOCKER_URLS);
const PATIENCE = 60_000;
/** No test waits for this lease, so it never frees a lock that the client should have released. */
const LONG = { waitMillis: PATIENCE, ttlMillis: 600_000 };
/** More calls than a client has connections. */
const MANY = 120;
const OF_ONE_LOCK = 50;
const WATCHES = 56;

/** @param {() => boolean | Promise<boolean>} condition */
async function until(condition) {
    const deadline = performance.now() + PATIENCE;
    while (!await condition()) {
        assert.ok(performance.now() < deadline, 'The condition has not become true.');
        await sleep(10);
    }
}

/**
 * @template T
 * @param {(index: number) => T} create
 */
function many(create) {
    return Array.from({ length: MANY }, (_, index) => create(index));
}

/** A lock with a name of its own, as the server sees it. */
class ObservedLock {
    name = `node/${randomUUID()}`;
    #url = `${URLS.split(',')[0]}/v1/locks/${this.name}`;

    async state() {
        return /** @type {{free: boolean, waiting: number}} */ (await (await fetch(this.#url)).json());
    }

    async assertFree() {
        assert.equal((await this.state()).free, true);
    }

    /** @param {number} count */
    awaitWaiters(count) {
        return until(async () => (await this.state()).waiting === count);
    }

    async breakHold() {
        const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"reason":"hangs"}' };
        await (await fetch(`${this.#url}/break`, request)).text();
    }
}

/**
 * @param {string} title
 * @param {(client: locker.Client, lock: ObservedLock) => Promise<void>} body
 */
function lockTest(title, body) {
    test(title, async () => {
        await using client = new Client(URLS, { failoverTimeoutMillis: PATIENCE });
        await body(client, new ObservedLock());
    });
}

test('import and require give the same classes', async () => {
    const imported = await import('locker-client');
    for (const [name, value] of Object.entries(locker)) {
        assert.equal(Reflect.get(imported, name), value);
    }
    assert.equal(imported.default, locker);
});

lockTest('a hold is released once, also by its disposal', async (client, lock) => {
    const first = await client.acquire(lock.name, LONG);
    await first.release();
    const second = await client.acquire(lock.name, LONG);
    await first.release();
    assert.throws(first.check, LostError);
    assert.equal(first.signal.aborted, false);
    await second[Symbol.asyncDispose]();
    await lock.assertFree();
});

lockTest('a signal ends a wait with its reason, but no hold', async (client, lock) => {
    const stop = new AbortController();
    const options = { ...LONG, waitMillis: Infinity, signal: stop.signal };
    const hold = await client.acquire(lock.name, options);
    assert.deepEqual(getEventListeners(stop.signal, 'abort'), []);
    const waits = [client.acquire(lock.name, options), client.withLock(lock.name, () => assert.fail(), options)];
    await lock.awaitWaiters(2);
    stop.abort('enough');
    await Promise.all([...waits, client.acquire('free', options)].map(wait => assert.rejects(wait, /^enough$/)));
    await lock.awaitWaiters(0);
    await hold.release();
});

lockTest('an abort at any moment leaves the lock free', async (client, lock) => {
    for (let step = 0; step < 20; step++) {
        await client.withLock(lock.name, () => {}, { ...LONG, signal: AbortSignal.timeout(step) })
            .catch(error => assert.equal(error.name, 'TimeoutError'));
        await client.withLock(lock.name, () => {}, LONG);
    }
    await lock.assertFree();
});

lockTest('a loss ends no other hold', async (client, lock) => {
    const other = await client.acquire(`${lock.name}/other`, LONG);
    const hold = await client.acquire(lock.name, LONG);
    await lock.breakHold();
    await assert.rejects(hold.release(), /LostError.*hangs/);
    await other.release();
});

lockTest('close ends waits and later calls, and tells holders', async (client, lock) => {
    const hold = await client.acquire(lock.name, LONG);
    const waiting = assert.rejects(client.acquire(lock.name, { ...LONG, waitMillis: Infinity }), /was closed/);
    await lock.awaitWaiters(1);
    await client.close();
    assert.ok(hold.signal.reason instanceof LostError);
    await waiting;
    await assert.rejects(client.acquire(lock.name), /was closed/);
    assert.equal((await lock.state()).free, false);
    await assert.rejects(hold.release(), LostError);
    await lock.assertFree();
});

lockTest('a body keeps its lock for more than a lease after close', async (client, lock) => {
    const other = new Client(URLS, { failoverTimeoutMillis: PATIENCE });
    await assert.rejects(client.withLock(lock.name, async () => {
        await client.close();
        await assert.rejects(other.acquire(lock.name, { waitMillis: 5_000 }).then(hold => hold.release()), BusyError);
    }, { ...LONG, ttlMillis: 5_000 }), /LostError.*was closed/);
    await lock.assertFree();
});

lockTest('a hold of acquire ends with its lease after close', async (client, lock) => {
    await client.acquire(lock.name, { ...LONG, ttlMillis: 2_000 });
    await client.close();
    await until(async () => (await lock.state()).free);
});

lockTest('a closed client lets the process end, and releases what is still held', async (_, lock) => {
    const child = spawn(process.execPath, ['-e', `
        const client = new (require('locker-client').Client)(process.env.LOCKER_URLS);
        client.acquire('${lock.name}', ${JSON.stringify(LONG)}).then(() => client.close());`]);
    assert.deepEqual(await once(child, 'exit'), [0, null]);
    await lock.assertFree();
});

lockTest('a hold keeps the process running', async (client, lock) => {
    const child = spawn(process.execPath, ['-e', `
        const client = new (require('locker-client').Client)(process.env.LOCKER_URLS);
        process.on('beforeExit', () => process.exit(1));
        client.acquire('${lock.name}', ${JSON.stringify(LONG)}).then(() => console.log('held'));`]);
    const exit = once(child, 'exit');
    await once(child.stdout, 'data');
    const refused = assert.rejects(client.acquire(lock.name, { waitMillis: 200 }), /BusyError.*others/);
    await refused.finally(() => child.kill());
    assert.deepEqual(await exit, [null, 'SIGTERM']);
});

lockTest('a nested call is told why the lock is busy', async (client, lock) => {
    const nested = () => client.acquire(lock.name, { waitMillis: 0 });
    await assert.rejects(client.withLock(lock.name, nested, LONG), /BusyError.*nested/);
});

lockTest('close lets a body stop before it releases the lock', async (client, lock) => {
    /** @type {string[]} */
    const events = [];
    await assert.rejects(client.withLock(lock.name, async hold => {
        client.close().then(() => events.push('closed'));
        await once(hold.signal, 'abort');
        await sleep(200);
        events.push('stopped');
    }, LONG), LostError);
    await client.close();
    assert.deepEqual(events, ['stopped', 'closed']);
});

lockTest('one line handles SIGTERM, even if a rejection ends the process', async (_, lock) => {
    const child = spawn(process.execPath, ['--input-type=module', '-e', `
        import { Client } from 'locker-client';
        const client = new Client(process.env.LOCKER_URLS);
        process.once('SIGTERM', () => client.close());
        const options = { waitMillis: Infinity, ttlMillis: ${LONG.ttlMillis} };
        await client.withLock('${lock.name}', () => client.acquire('${lock.name}', options), options);`]);
    await lock.awaitWaiters(1).finally(() => child.kill());
    assert.match(await text(child.stderr), /LockerError: The client was closed/);
    await lock.assertFree();
});

lockTest('waiters of one lock need few connections and keep their order', async (client, lock) => {
    const before = readdirSync('/dev/fd').length;
    const hold = await client.acquire(lock.name, LONG);
    const turns = Promise.all(many(() => client.withLock(lock.name, ({ token }) => token, LONG)));
    await lock.awaitWaiters(OF_ONE_LOCK);
    await client.withLock(`${lock.name}/free`, () => {}, { waitMillis: 0 });
    for (const waitMillis of [0, 100]) {
        await assert.rejects(client.acquire(lock.name, { waitMillis }), BusyError);
    }
    assert.ok(readdirSync('/dev/fd').length < before + 80);
    await hold.release();
    const tokens = await turns;
    assert.equal(new Set(tokens).size, MANY);
    assert.ok(tokens[OF_ONE_LOCK] < tokens[MANY - 1]);
});

lockTest('a lock that is free never waits behind the waiters of others', async (client, lock) => {
    const other = new Client(URLS, { failoverTimeoutMillis: PATIENCE });
    const holds = await Promise.all(many(index => other.acquire(`${lock.name}/${index}`, LONG)));
    const before = readdirSync('/dev/fd').length;
    const turns = many(index => client.withLock(`${lock.name}/${index}`, () => {}, LONG));
    try {
        await client.withLock(lock.name, () => {}, { waitMillis: 0 });
        await assert.rejects(client.acquire(`${lock.name}/${MANY - 1}`, { waitMillis: 100 }), BusyError);
        assert.ok(readdirSync('/dev/fd').length < before + 80);
        await holds.pop()?.release();
        await turns.pop();
    } finally {
        await Promise.all([...holds.map(hold => hold.release()), ...turns]).finally(() => other.close());
    }
});

lockTest('long waits keep no other lock from its queue', async (client, lock) => {
    const other = new Client(URLS, { failoverTimeoutMillis: PATIENCE });
    const names = [...many(index => `${lock.name}/${index}`).slice(0, WATCHES), lock.name];
    const holds = await Promise.all(names.map(name => other.acquire(name, LONG)));
    const options = { waitMillis: Infinity, ttlMillis: 3_000 };
    const waits = names.map(name => assert.rejects(client.acquire(name, options), /was closed/));
    try {
        await lock.awaitWaiters(1);
    } finally {
        await Promise.all([client.close(), ...waits]);
        await Promise.all(holds.map(hold => hold.release())).finally(() => other.close());
    }
});

lockTest('readers behind a repeating writer all enter between two of its turns', async (client, lock) => {
    await using other = new Client(URLS, { failoverTimeoutMillis: PATIENCE });
    const first = await other.acquire(lock.name, LONG);
    const readers = many(() => client.withLock(lock.name, () => {}, { ...LONG, shared: true }));
    await lock.awaitWaiters(MANY);
    const second = other.withLock(lock.name, () => Promise.all(readers), LONG);
    await lock.awaitWaiters(MANY + 1);
    await Promise.all([first.release(), second]);
});

lockTest('the name of a gateway\'s error is no name of a lock', async (_, lock) => {
    const responses = ['201 Created\r\n\r\n{"session": "1"}'];
    const gateway = createServer(socket => socket.on('error', () => {}).once('data', () => {
        socket.end(`HTTP/1.1 ${responses.pop() ?? '503 Unavailable\r\n\r\n{"name": "NoUpstream"}'}`);
    }));
    await once(gateway.listen(0, '127.0.0.1').unref(), 'listening');
    const client = new Client(`http://127.0.0.1:${Object(gateway.address()).port}`, { failoverTimeoutMillis: 300 });
    await assert.rejects(client.acquire(lock.name, { waitMillis: 0 }), UnavailableError);
});

lockTest('the number of holds has no limit', async (client, lock) => {
    const holds = await Promise.all(many(() => client.acquire(lock.name, { ...LONG, waitMillis: 0, shared: true })));
    await Promise.all(holds.map(hold => hold.release()));
    await lock.assertFree();
});

lockTest('aborted waiters leave their places', async (client, lock) => {
    const hold = await client.acquire(lock.name, LONG);
    for (let round = 0; round < 2; round++) {
        const stops = many(() => new AbortController());
        const waits = stops.map(({ signal }) => assert.rejects(client.acquire(lock.name, { ...LONG, signal })));
        await lock.awaitWaiters(OF_ONE_LOCK);
        stops.forEach(stop => stop.abort());
        await Promise.all(waits);
        await lock.awaitWaiters(0);
    }
    await hold.release();
});

test('a stalled handshake holds back further connections', async () => {
    let opened = 0;
    const silent = createServer(socket => socket.on('error', () => {}).unref() && opened++).listen(0, '127.0.0.1');
    await once(silent.unref(), 'listening');
    const client = new Client(`https://127.0.0.1:${Object(silent.address()).port}`);
    const calls = many(() => assert.rejects(client.acquire('a', LONG), /was closed/));
    await until(() => opened >= 4);
    await sleep(200);
    await Promise.all([client.close(), ...calls]);
    assert.ok(opened <= 16); // four at a time, even if this machine has stalled for some timeouts
});

test('an outage is no busy lock for those without a place', async () => {
    const broken = createServer(socket => socket.destroy()).listen(0, '127.0.0.1').unref();
    await once(broken, 'listening');
    const options = { failoverTimeoutMillis: 300, logger: { warn() {} } };
    const client = new Client(`http://127.0.0.1:${Object(broken.address()).port}`, options);
    const calls = [0, Infinity].flatMap(waitMillis => many(() => client.acquire('a', { waitMillis })));
    await Promise.all(calls.map(call => assert.rejects(call, UnavailableError)));
});

lockTest('clients that are never closed leave few connections', async (_, lock) => {
    const before = readdirSync('/dev/fd').length;
    for (let count = 0; count < 100; count++) {
        await new Client(URLS.split(',')[0], { failoverTimeoutMillis: PATIENCE }).withLock(lock.name, () => {}, LONG);
    }
    await until(() => readdirSync('/dev/fd').length < before + 80);
});
