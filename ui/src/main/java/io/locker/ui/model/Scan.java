package io.locker.ui.model;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a scan of all lock names.
 *
 * @param complete whether it has passed over all names since it started, or since the last failure
 * @param read the number of locks in the last pass, or so far in an incomplete one
 * @param readUpTo the last name that an incomplete pass has read, or null
 * @param pass the duration of the last complete pass, or null
 * @param omitted the number of uncontended locks that were read but not kept, to bound the memory
 */
public record Scan(
        boolean complete,
        int read,
        @Nullable String readUpTo,
        @Nullable Duration pass,
        int omitted) {}
