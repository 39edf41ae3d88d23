/**
 * What a locked method does about JPA entities that are older than its lock.
 *
 * <p>Locker never writes into an entity. It cannot tell a program that wants the new values from one that has decided
 * on the old ones, such as a shop that has seen the last item in stock.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.jpa;

import org.jspecify.annotations.NullMarked;
