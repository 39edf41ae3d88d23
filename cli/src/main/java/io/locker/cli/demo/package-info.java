/**
 * {@code locker demo}: Alice and Bob, each a process, want the locker at the station. Their actions form one stream of
 * events, from which all output is rendered.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.cli.demo;

import org.jspecify.annotations.NullMarked;
