/** {@code @Locked} on the listeners of Kafka, RabbitMQ and JMS. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.spring.listener;

import org.jspecify.annotations.NullMarked;
