/** Connects jobs to Spring's scheduling. Not public API. */
@NullMarked
package io.locker.spring.jobs;

import org.jspecify.annotations.NullMarked;
