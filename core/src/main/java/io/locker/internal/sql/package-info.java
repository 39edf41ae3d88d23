/** Recognizes SQL products, and the errors that their drivers report. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.sql;

import org.jspecify.annotations.NullMarked;
