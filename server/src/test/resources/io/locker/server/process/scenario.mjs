// Drives the installed Node client. ClientProgram describes the arguments and the commands.
import { once } from 'node:events';
import { appendFileSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'locker-client';

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

async function work(hold) {
    console.log(`held ${hold.token}`);
    const action = (await lines.next()).value;
    if (action === 'throw') {
        throw new SyntaxError('from the body');
    }
    if (action === 'await-loss' && !hold.signal.aborted) {
        await once(hold.signal, 'abort');
    }
    if (action === 'record') {
        appendFileSync('turns', `enter ${hold.token}\n`);
        await sleep(10);
        appendFileSync('turns', `leave ${hold.token}\n`);
    }
    return 'released';
}

const settings = Object.fromEntries(process.argv.slice(3).map(argument => argument.split('=')));
const read = name => settings[name] && readFileSync(settings[name], 'utf8');
const client = new Client(process.argv[2], {
    bearer: read('bearer'),
    tls: settings.ca && { ca: read('ca'), cert: read('cert'), key: read('key') },
    failoverTimeoutMillis: 1_000 * (settings.failover ?? 30),
});
for await (const line of lines) {
    const [wait, ttl, kind, ...name] = line.split(' ');
    const demand = kind === 'permits' ? { permits: 2, limit: 5 } : { shared: kind === 'shared' };
    const waitMillis = wait < 0 ? Infinity : 1_000 * wait;
    const options = { waitMillis, ttlMillis: 1_000 * ttl, purpose: 'a scenario', ...demand };
    try {
        console.log(await client.withLock(name.join(' '), work, options));
    } catch (error) {
        console.log(error.name, error.code ?? '-', error.message);
    }
}
