// The program that each host of the Node client runs. Arguments: port, workers. HostsTest describes the files.
import cluster from 'node:cluster';
import { existsSync } from 'node:fs';
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, LockerError, LostError } from 'locker-client';
import dependency from './dependency.cjs';

const [port, workers] = process.argv.slice(2).map(Number);
const client = new Client(String(process.env.LOCKER_URLS), { failoverTimeoutMillis: 60_000 });

/**
 * @param {bigint} token
 * @param {boolean} isSlow
 */
async function update(token, isSlow) {
    const value = (await readFile('counter.txt', 'utf8')).split('\n').length;
    if (isSlow) {
        await writeFile('entered', '');
        while (!existsSync('proceed')) {
            await sleep(20);
        }
    }
    await appendFile('counter.txt', `${value} ${token}\n`);
    return value;
}

/** @param {boolean} isSlow */
async function increment(isSlow) {
    const options = { waitMillis: 60_000, ttlMillis: 600_000 };
    const value = await client.withLock('counter', hold => update(hold.token, isSlow), options);
    return (await readFile('counter.txt', 'utf8')).split('\n')[value - 1].split(' ')[0];
}

if (dependency.LostError !== LostError) {
    throw new Error('The program has two copies of the client.');
}
if (cluster.isPrimary && workers > 0) {
    const forked = Array.from({ length: workers }, () => cluster.fork());
    process.once('SIGTERM', () => forked.forEach(worker => worker.process.kill()));
} else {
    const server = createServer((request, response) => increment(request.url === '/slow').then(
        value => response.end(`counter=${value}`),
        error => error instanceof LockerError ? response.writeHead(503).end() : Promise.reject(error)));
    server.listen(port, '127.0.0.1');
    process.once('SIGTERM', () => client.close());
    process.once('SIGTERM', () => server.close(() => cluster.worker?.disconnect()));
}
