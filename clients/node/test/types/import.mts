// Must compile against the installed package, as an ES module.
import { Client, type Hold } from 'locker-client';

await using client = new Client('http://127.0.0.1:7421', { logger: console });
await using hold: Hold = await client.acquire('orders', { signal: AbortSignal.timeout(1_000), purpose: 'import' });
// @ts-expect-error a token does not fit into a number
export const token: number = hold.token;
