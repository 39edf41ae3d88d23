/** Recognizes SQL products, and the errors that their drivers report. Not public API. */
@NullMarked
package io.locker.internal.sql;

import org.jspecify.annotations.NullMarked;
