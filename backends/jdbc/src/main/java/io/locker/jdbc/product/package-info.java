/** The safeguards and checks of PostgreSQL and MySQL, which apply to both kinds of store. Not public API. */
@NullMarked
package io.locker.jdbc.product;

import org.jspecify.annotations.NullMarked;
