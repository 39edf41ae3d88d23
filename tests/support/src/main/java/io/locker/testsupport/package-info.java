/** The contracts and measurements that need this project's server launchers or its proxy. */
@NullMarked
package io.locker.testsupport;

import org.jspecify.annotations.NullMarked;
