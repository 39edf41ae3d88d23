/**
 * {@code locker demo}: Alice and Bob, each a process, want the locker at the station. Their actions form one stream of
 * events, from which all output is rendered.
 */
@NullMarked
package io.locker.cli.demo;

import org.jspecify.annotations.NullMarked;
