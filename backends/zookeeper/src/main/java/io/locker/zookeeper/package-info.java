/**
 * Locks in ZooKeeper, and a guard for data that is kept there.
 *
 * <p>The manual's page {@code docs/backends/zookeeper.md} says how to set the backend up, and under which conditions it
 * is safe. The rules below are for rare cases.
 *
 * <h2>The address</h2>
 *
 * <p>The parameter {@code sessionTimeout} is the timeout of ZooKeeper's own session. It does not decide when locks
 * expire; Locker's lease does. Raise {@code sessionTimeout} if you raise the request timeout. With the parameters
 * {@code cert} and {@code key}, the client needs a writable temporary directory.
 *
 * <p>If the address has a login, and the client creates the parents of Locker's root, only that identity may use them.
 * So if two identities use {@code /apps/a} and {@code /apps/b}, create {@code /apps} yourself, with an ACL that admits
 * both.
 *
 * <h2>Failures</h2>
 *
 * <p>If somebody deletes Locker's znodes, clients lose their holds, and create the root again. Fencing tokens keep
 * rising, because they come from ZooKeeper's transaction id, the zxid.
 *
 * <p>If the client reports that ZooKeeper cannot be reached, check that the ensemble has a quorum, that
 * {@code maxClientCnxns} is not used up, and that the certificates are valid. ZooKeeper's client logs the reason
 * through SLF4J.
 *
 * <p>With seven servers, set the request timeout to 8 s, so that a client can connect while three are silent.
 *
 * <h2>Limits</h2>
 *
 * <table class="striped">
 * <caption>The limits that ZooKeeper sets</caption>
 * <tr><th>What <th>Limit
 * <tr><td>Waiters of one lock <td>fewer than usual if the lock has a very long name
 * <tr><td>One write <td>1,000,000 bytes, which fits the default {@code jute.maxbuffer}
 * <tr><td>Waiting clients that are told at once when a lock changes <td>about 300, or fewer if the lock's name is long.
 *     The others notice the change when they next poll
 * <tr><td>Locks at one time <td>all their names together must fit into 64 MiB
 * <tr><td>Changes of ZooKeeper's leader <td>about two million (2<sup>21</sup>). After that, the zxid no longer fits
 *     into a token
 * </table>
 */
@NullMarked
package io.locker.zookeeper;

import org.jspecify.annotations.NullMarked;
