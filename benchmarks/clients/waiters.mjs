// The Node part of the script "waiters". Arguments: URL, the authority or an empty text, waiters, locks.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'locker-client';

const [url, authority] = process.argv.slice(2);
const [waiters, locks] = process.argv.slice(4).map(Number);
const client = new Client(url, authority ? { tls: { ca: readFileSync(authority) } } : {});
const options = { waitMillis: Infinity, ttlMillis: 6_000 };
const names = Array.from({ length: locks }, (_, index) => `waiters/${process.pid}/${index}`);
const inUse = new Set(names);
let descriptors = 0;

/** @param {string} name */
function turn(name) {
    return client.withLock(name, async () => {
        assert.ok(!inUse.has(name), `Two holds overlap. name=${name}`);
        inUse.add(name);
        await setImmediate();
        inUse.delete(name);
    }, options);
}

setInterval(() => descriptors = Math.max(descriptors, readdirSync('/dev/fd').length), 20).unref();
const holds = await Promise.all(names.map(name => client.acquire(name, options)));
const turns = Promise.all(Array.from({ length: waiters }, (_, index) => turn(names[index % locks])));
await sleep(options.ttlMillis / 3); // so that the holds are renewed beside the waiters
const asked = performance.now();
await turn(`${names[0]}/free`);
const began = performance.now();
inUse.clear();
await Promise.all([turns, ...holds.map(hold => hold.release())]);
const [seconds, megabytes] = [(performance.now() - began) / 1_000, process.resourceUsage().maxRSS >> 10];
console.log(`${seconds.toFixed(1)} s | ${descriptors} | ${megabytes} MB | ${Math.round(began - asked)} ms`);
