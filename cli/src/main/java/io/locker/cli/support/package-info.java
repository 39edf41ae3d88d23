/** Utilities that all commands share: exit codes, error messages, durations and the backend's address. */
@NullMarked
package io.locker.cli.support;

import org.jspecify.annotations.NullMarked;
