/** What a locked method does about JPA entities that are older than its lock. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.jpa;

import org.jspecify.annotations.NullMarked;
