/** The compiler with which Maven builds the other modules. */
@NullMarked
package io.locker.compiler;

import org.jspecify.annotations.NullMarked;
