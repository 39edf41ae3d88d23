'use strict';

// Tests the installed package. It needs a lock server, whose HTTP URLs are in the variable LOCKER_URLS.
const assert = require('node:assert/strict');
const { spawn } = require('node:child_process');
const { randomUUID } = require('node:crypto');
const { getEventListeners, once } = require('node:events');
const { readdirSync } = require('node:fs');
const { text } = require('node:stream/consumers');
const { test } = require('node:test');
const { setTimeout: sleep } = require('node:timers/promises');
const locker = require('locker-client');

const { Client, LostError } = locker;
const URLS = String(process.env.LOCKER_URLS);
const PATIENCE = 60_000;
/** No test waits for this lease, so it never frees a lock that the client should have released. */
const LONG = { waitMillis: PATIENCE, ttlMillis: 600_000 };

/** @param {() => boolean | Promise<boolean>} condition */
async function until(condition) {
    const deadline = performance.now() + PATIENCE;
    while (!await condition()) {
        assert.ok(performance.now() < deadline, 'The condition has not become true.');
        await sleep(10);
    }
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
        const client = new Client(URLS, { failoverTimeoutMillis: PATIENCE });
        await body(client, new ObservedLock()).finally(() => client.close());
    });
}

test('import and require give the same classes', async () => {
    const imported = await import('locker-client');
    for (const [name, value] of Object.entries(locker)) {
        assert.equal(Reflect.get(imported, name), value);
    }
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

lockTest('close ends waits, holds and later calls', async (client, lock) => {
    const hold = await client.acquire(lock.name, LONG);
    const waiting = assert.rejects(client.acquire(lock.name, { ...LONG, waitMillis: Infinity }), /was closed/);
    await lock.awaitWaiters(1);
    await client.close();
    await lock.assertFree();
    assert.ok(hold.signal.reason instanceof LostError);
    await waiting;
    await assert.rejects(client.acquire(lock.name), /was closed/);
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

lockTest('clients that are never closed leave few connections', async (_, lock) => {
    const before = readdirSync('/dev/fd').length;
    for (let count = 0; count < 100; count++) {
        await new Client(URLS.split(',')[0], { failoverTimeoutMillis: PATIENCE }).withLock(lock.name, () => {}, LONG);
    }
    await until(() => readdirSync('/dev/fd').length < before + 80);
});
