/** What {@code @WhileLeader} does in every framework. */
@NullMarked
package io.locker.testsupport.leaders;

import org.jspecify.annotations.NullMarked;
