/** The commands that inspect or break locks, which picocli parses. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.cli.commands;

import org.jspecify.annotations.NullMarked;
