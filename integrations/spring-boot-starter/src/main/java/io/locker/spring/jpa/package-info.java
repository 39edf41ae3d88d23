/** What a locked method does about JPA entities that are older than its lock. Not public API. */
@NullMarked
package io.locker.spring.jpa;

import org.jspecify.annotations.NullMarked;
