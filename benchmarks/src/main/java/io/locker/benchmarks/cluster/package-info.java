/** Clusters on one machine, with a process for each node: Locker's server, etcd, ZooKeeper, Redis and PostgreSQL. */
@NullMarked
package io.locker.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
