// The Node part of the script "run". Arguments: URL, callers, warm-up and measured seconds.
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'locker-client';

const client = new Client(process.argv[2], { failoverTimeoutMillis: 60_000 });
const [callers, warmup, measured] = process.argv.slice(3).map(Number);
let count = 0;
let stopped = false;

/** @param {number} caller */
async function cycle(caller) {
    while (!stopped) {
        await client.withLock(`benchmark/${caller}`, () => count++, { waitMillis: 60_000 });
    }
}

for (let caller = 0; caller < callers; caller++) {
    cycle(caller);
}
await sleep(1_000 * warmup);
const [first, began, usage] = [count, performance.now(), process.cpuUsage()];
await sleep(1_000 * measured);
const [holds, elapsed, { user, system }] = [count - first, performance.now() - began, process.cpuUsage(usage)];
stopped = true;
console.log(`${Math.round(1_000 * holds / elapsed)} ${Math.round((user + system) / holds)}`);
