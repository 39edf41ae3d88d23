/**
 * Merging: the operations that callers submit under one name are collected, sent with claims, and applied by the
 * current holder of the lock.
 *
 * <p>{@code MergeQueue} gathers what a process submits under one name, and {@code ClaimLoop} sends one claim at a time
 * with that work as its payload. The process that gets the lock runs a {@code MergeTurn} of up to 32 <i>rounds</i>.
 * Each round applies the operations of that process and of all waiting claims. The results reach the claims' owners as
 * notes in the lock.
 *
 * <p>A merged operation is stored in its caller's claim on the lock. A separate queue of operations would have to be
 * built, guarded and cleaned up on each backend.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.merging;

import org.jspecify.annotations.NullMarked;
