/** Tests of the test servers. */
@NullMarked
package io.locker.testsupport.server;

import org.jspecify.annotations.NullMarked;
