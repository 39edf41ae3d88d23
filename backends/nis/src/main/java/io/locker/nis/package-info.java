/**
 * The backend {@code nis:}: a store in accounts of a NIS domain, read from ypserv and written by yppasswdd.
 *
 * <p>Clients need neither {@code ypbind} nor root. The secret itself is never sent over the network, only passwords
 * that are derived from it. Running clients pick up a new secret file by themselves.
 *
 * <p>Locker keeps its data in the GECOS fields of its accounts. 128 accounts hold the locks, 16 hold the sessions, and
 * one is a header.
 *
 * <p>A client that dies leaves its session in one of the 16 accounts for sessions, and many such sessions cause "A NIS
 * account is full". A later client whose own session is in that account removes them, once it has run for longer than
 * their lease. On Linux, a client on the dead client's machine removes expired sessions there as soon as it opens its
 * own.
 *
 * <table>
 * <caption>Limits</caption>
 * <tr><th>What <th>Limit
 * <tr><td>One client's connections to {@code ypserv} <td>8. Further look-ups wait
 * <tr><td>One lock with its name, holder and purpose <td>880 bytes, of which Locker's own fields take about 110
 * <tr><td>Locks held at a time <td>about 100. A lock's name selects one of 128 accounts, so one account can be full
 *     while others have room
 * <tr><td>Sessions <td>15 or 16 in each of 16 accounts; a client's session goes to one of them by its hash
 * </table>
 *
 * <p>If an account is full, an acquire with a time limit retries by itself; another name for the lock may also help. If
 * an account contains data that Locker did not write, stop the clients, and replace Locker's accounts. If the master
 * cannot keep up with the writes, its {@code pwupdate} processes, which rebuild the maps, pile up.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.nis;

import org.jspecify.annotations.NullMarked;
