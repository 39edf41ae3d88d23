/** The outage contract: what clients survive when the network or a real server fails. */
@NullMarked
package io.locker.testsupport.outage;

import org.jspecify.annotations.NullMarked;
