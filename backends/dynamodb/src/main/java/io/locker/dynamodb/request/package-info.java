/** The requests of the backend and its guard. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.dynamodb.request;

import org.jspecify.annotations.NullMarked;
