/** Runs the races of the threaded client under Fray, which controls the order of their threads. */
@NullMarked
package io.locker.schedules;

import org.jspecify.annotations.NullMarked;
