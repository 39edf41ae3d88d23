/** Guards for writes to the application's own Kafka topics. */
@NullMarked
package io.locker.kafka.guard;

import org.jspecify.annotations.NullMarked;
