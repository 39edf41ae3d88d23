/** Tests of the starter with message brokers and R2DBC on Spring Boot 4, and of the recipe for Micronaut. */
@NullMarked
package io.locker.frameworks;

import org.jspecify.annotations.NullMarked;
