/** The safeguards and checks of PostgreSQL and MySQL, which apply to both kinds of store. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.jdbc.product;

import org.jspecify.annotations.NullMarked;
