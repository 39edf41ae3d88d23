/** Reads text from users' files, from settings and from Locker's jars. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.internal.text;

import org.jspecify.annotations.NullMarked;
