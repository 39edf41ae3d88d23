// An HTTP server whose requests share a counter. A request that disconnects leaves the lock's queue.
//
//   LOCKER_URLS=http://127.0.0.1:7421 node counter.mjs 8000
import { appendFile, readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { Client } from "locker-client";

const client = new Client(process.env.LOCKER_URLS ?? "");
const journal = "counter.txt";
const readCounter = async () => (await readFile(journal, { encoding: "utf8", flag: "a+" })).split("\n").length - 1;
/** @type {(value: number, token: bigint) => Promise<void>} */
const writeCounter = (value, token) => appendFile(journal, `${value} ${token}\n`);

/** @param {AbortSignal} signal ends the wait, but not the hold */
async function increment(signal) {
  const hold = await client.acquire("counter", { waitMillis: 60_000, signal });
  try {
    const value = await readCounter() + 1;
    await writeCounter(value, hold.token);
    return value;
  } finally {
    await hold.release();
  }
}

process.once("SIGTERM", () => client.close());

const server = createServer((request, response) => {
  const gone = new AbortController();
  response.once("close", () => gone.abort());
  increment(gone.signal).then(
    (value) => response.end(`counter=${value}`),
    (error) => response.writeHead(503).end(error.message));
}).listen(Number(process.argv[2]), "127.0.0.1", () => console.log("Listening."));
process.once("SIGTERM", () => server.close());
