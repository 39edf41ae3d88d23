/** Utilities that all commands share: exit codes, error messages, durations and the backend's address. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.cli.support;

import org.jspecify.annotations.NullMarked;
