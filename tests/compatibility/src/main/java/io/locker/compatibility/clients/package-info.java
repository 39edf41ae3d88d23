/** Lets clients of the last release and today's client share locks and jobs. */
@NullMarked
package io.locker.compatibility.clients;

import org.jspecify.annotations.NullMarked;
