/** The contracts that a backend must pass, and the tools that they are written with. */
@NullMarked
package io.locker.testkit;

import org.jspecify.annotations.NullMarked;
