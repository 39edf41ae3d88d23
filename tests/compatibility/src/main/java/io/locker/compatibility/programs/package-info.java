/** Compares the API of the last release with today's, and runs the release's tests against today's jars. */
@NullMarked
package io.locker.compatibility.programs;

import org.jspecify.annotations.NullMarked;
