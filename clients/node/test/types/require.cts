// Must compile against the installed package, as a CommonJS module.
import { BusyError, Client } from 'locker-client';

export const token: Promise<bigint | boolean> = new Client('http://127.0.0.1:7421')
    .withLock('orders', hold => hold.token)
    .catch(error => error instanceof BusyError);
// @ts-expect-error the option is called waitMillis
new Client([]).acquire('orders', { wait: 1 });
