/** The lock server as a program: its settings, start-up and shutdown. */
@NullMarked
package io.locker.server.command;

import org.jspecify.annotations.NullMarked;
