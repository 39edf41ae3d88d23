/** The backend {@code nis:}: a store in accounts of a NIS domain, read from ypserv and written by yppasswdd. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.nis;

import org.jspecify.annotations.NullMarked;
