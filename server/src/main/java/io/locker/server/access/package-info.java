/** Authentication, access control and the audit log. */
@NullMarked
package io.locker.server.access;

import org.jspecify.annotations.NullMarked;
