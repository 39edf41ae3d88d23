/** Connection handling that the SQL backends share. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.connection;

import org.jspecify.annotations.NullMarked;
