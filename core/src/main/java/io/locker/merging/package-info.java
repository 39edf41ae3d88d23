/**
 * Merging: the operations that callers submit under one name are collected, sent with claims, and applied by the
 * current holder of the lock.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.merging;

import org.jspecify.annotations.NullMarked;
