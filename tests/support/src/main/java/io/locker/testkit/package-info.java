/** The contracts and measurements that need this project's server launchers or its proxy. */
@NullMarked
package io.locker.testkit;

import org.jspecify.annotations.NullMarked;
