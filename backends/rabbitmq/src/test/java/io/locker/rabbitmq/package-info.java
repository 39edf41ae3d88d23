/** Tests against a real RabbitMQ, including the contracts that every backend passes. */
@NullMarked
package io.locker.rabbitmq;

import org.jspecify.annotations.NullMarked;
