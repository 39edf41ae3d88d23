/** The backend {@code rabbitmq:}: a log in a RabbitMQ stream, accessed over AMQP 0-9-1. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.locker.rabbitmq;

import org.jspecify.annotations.NullMarked;
