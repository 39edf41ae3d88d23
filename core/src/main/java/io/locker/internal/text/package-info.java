/** Reads text from users' files, from settings and from Locker's jars. Not public API. */
@NullMarked
package io.locker.internal.text;

import org.jspecify.annotations.NullMarked;
