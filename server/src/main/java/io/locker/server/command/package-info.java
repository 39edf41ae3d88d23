/** The lock server as a program: its settings, start-up and shutdown. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.command;

import org.jspecify.annotations.NullMarked;
