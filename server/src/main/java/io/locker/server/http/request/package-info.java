/** The text of the HTTP API: requests, problems and routes. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.http.request;

import org.jspecify.annotations.NullMarked;
