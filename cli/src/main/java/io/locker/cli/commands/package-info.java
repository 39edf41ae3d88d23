/** The commands that inspect or break locks, which picocli parses. */
@NullMarked
package io.locker.cli.commands;

import org.jspecify.annotations.NullMarked;
