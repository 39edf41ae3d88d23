/** Runs the idioms of a migration page on another library and on Locker, and compares the outcomes with the page. */
@NullMarked
package io.locker.testsupport.migration;

import org.jspecify.annotations.NullMarked;
