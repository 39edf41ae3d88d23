/** Fuzz tests of the backend on etcd. */
@NullMarked
package io.locker.etcd;

import org.jspecify.annotations.NullMarked;
