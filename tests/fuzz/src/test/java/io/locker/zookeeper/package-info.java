/** Fuzz tests of the backend on ZooKeeper. */
@NullMarked
package io.locker.zookeeper;

import org.jspecify.annotations.NullMarked;
