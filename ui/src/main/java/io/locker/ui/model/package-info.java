/** What an operator sees of a backend: one reader observes the locks, and each viewer gets an overview. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.ui.model;

import org.jspecify.annotations.NullMarked;
