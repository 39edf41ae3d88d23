/** {@code locker doctor}: examines a backend, tries a lock on it, and reports the results. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.cli.doctor;

import org.jspecify.annotations.NullMarked;
