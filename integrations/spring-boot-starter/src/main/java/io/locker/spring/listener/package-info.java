/** {@code @Locked} on the listeners of Kafka, RabbitMQ and JMS. Not public API. */
@NullMarked
package io.locker.spring.listener;

import org.jspecify.annotations.NullMarked;
