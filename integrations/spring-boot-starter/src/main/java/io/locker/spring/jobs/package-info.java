/** Connects jobs to Spring's scheduling. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.jobs;

import org.jspecify.annotations.NullMarked;
