// The Node part of the benchmark "features". It takes a lock for each line of its input. Argument: URL.
import { createInterface } from 'node:readline';
import { Client } from 'locker-client';

const client = new Client(process.argv.slice(-1), { failoverTimeoutMillis: 60_000 });
for await (const line of createInterface({ input: process.stdin })) {
    const [feature, name] = line.split(' ');
    await client.withLock(name, () => {}, feature === 'permit' ? { limit: 1000 } : { shared: feature === 'shared' });
    console.log('done');
}
