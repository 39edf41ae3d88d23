/** What {@code locker run} stores in the purpose of a claim: the run that encloses another. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.ui.jobs;

import org.jspecify.annotations.NullMarked;
