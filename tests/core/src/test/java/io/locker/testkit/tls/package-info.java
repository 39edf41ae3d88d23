/** Tests of core's TLS support, which need the test kit's certificates. */
@NullMarked
package io.locker.testkit.tls;

import org.jspecify.annotations.NullMarked;
