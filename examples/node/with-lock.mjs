// Works under a lock with the package in clients/node: node with-lock.mjs http://127.0.0.1:7421
import { BusyError, Client } from "locker-client";

const urls = process.argv.slice(2);
const write = async (step, token) => console.log(`step ${step} with token ${token}`);

// region job
const client = new Client(urls); // the nodes, such as ["http://127.0.0.1:7421"]
try {
  await client.withLock("reports/nightly", async (hold) => {
    for (let step = 0; step < 3; step++) {
      hold.check(); // throws LostError if the lease has ended, or the lock was broken
      await write(step, hold.token);
    }
  }, { waitMillis: 10_000 });
} catch (error) {
  if (!(error instanceof BusyError)) throw error;
  console.log("Another machine is running the job.");
}
// endregion
