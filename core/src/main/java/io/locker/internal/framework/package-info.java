/** Has the rules that the integrations for Spring and Quarkus share. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.framework;

import org.jspecify.annotations.NullMarked;
