/** Tests of the HTTP endpoint. */
@NullMarked
package io.locker.server.http;

import org.jspecify.annotations.NullMarked;
