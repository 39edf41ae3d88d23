/** Writes the fixtures of a release. The script compiles these programs anew, against that release's classes. */
@NullMarked
package io.locker.compatibility.data;

import org.jspecify.annotations.NullMarked;
