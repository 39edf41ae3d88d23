/** Authentication, access control and the audit log. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.server.access;

import org.jspecify.annotations.NullMarked;
